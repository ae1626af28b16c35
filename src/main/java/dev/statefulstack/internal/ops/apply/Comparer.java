package dev.statefulstack.internal.ops.apply;
import dev.statefulstack.change.VersionComparison;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.ProcedureKind;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Snapshots;
import dev.statefulstack.change.StackSystems;
import dev.statefulstack.change.SystemComparison;
import dev.statefulstack.change.Turn;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Plans changes for one cluster, without reading it. */
record Comparer(List<SystemComparison> systems, KubernetesVersion version, String context) {
    /** The plan of one stack by itself. */
    record Alone(Change change, Track stackActions) {
        Set<ProcedureKind> procedures() {
            Set<ProcedureKind> all = new TreeSet<>();
            change.procedures().values().forEach(all::addAll);
            return all;
        }
    }

    /** Takes the API server's answer to the dry run of each manifest. */
    Change change(Snapshot live, Snapshot manifests, Map<Document, String> answers) {
        return VersionComparison.between(live, manifests, systems, version, version)
                .withDryRun(answers)
                .inContext(context);
    }

    /** Returns one that gives a stored target its steps. */
    Comparer of(boolean hasFormerSteps) {
        return hasFormerSteps
                ? new Comparer(
                        systems.stream()
                                .filter(system -> !(system instanceof StackSystems))
                                .toList(),
                        version,
                        context)
                : this;
    }

    Alone plan(StackName stack, Goal storedTarget) {
        Snapshot manifests = Snapshot.of(stack.toString(), storedTarget.manifests()).withWholeStacks(file -> storedTarget.isWhole());
        Change change =
                of(storedTarget.hasFormerSteps()).change(Snapshots.ofCluster(storedTarget.baseline()), manifests, answers(storedTarget));
        Schedule group = new Schedule(Turn.whole(change), Collections.singleton(stack), "", 0);
        return new Alone(change, new Track(group, group.positions()));
    }

    /** Returns the dry run's answers as they were when the operation began. */
    static Map<Document, String> answers(Goal storedTarget) {
        Map<Document, String> answers = new LinkedHashMap<>();
        storedTarget.manifests().stream()
                .filter(each -> storedTarget.accepted().contains(each.toString()))
                .forEach(each -> answers.put(each, ""));
        return answers;
    }
}
