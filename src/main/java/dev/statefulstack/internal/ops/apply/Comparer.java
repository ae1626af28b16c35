package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.plan.Snapshots;
import dev.statefulstack.internal.plan.StackSystems;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.VersionComparison;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import dev.statefulstack.internal.plan.steps.StepGroup;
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
    record StackPlan(Change change, StackActions stackActions) {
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

    StackPlan plan(StackName stack, StoredTarget storedTarget) {
        Snapshot manifests =
                Snapshot.of(stack.toString(), storedTarget.manifests()).withWholeStacks(file -> storedTarget.isWhole());
        Change change = of(storedTarget.hasFormerSteps())
                .change(Snapshots.ofCluster(storedTarget.baseline()), manifests, answers(storedTarget));
        NumberedStepGroup group = new NumberedStepGroup(StepGroup.whole(change), Collections.singleton(stack), "", 0);
        return new StackPlan(change, new StackActions(group, group.positions()));
    }

    /** Returns the dry run's answers as they were when the operation began. */
    static Map<Document, String> answers(StoredTarget storedTarget) {
        Map<Document, String> answers = new LinkedHashMap<>();
        storedTarget.manifests().stream()
                .filter(each -> storedTarget.accepted().contains(each.toString()))
                .forEach(each -> answers.put(each, ""));
        return answers;
    }
}
