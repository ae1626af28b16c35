package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.EnvironmentChange;
import dev.statefulstack.change.FormerManifests;
import dev.statefulstack.change.Pair;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.StackSystems;
import dev.statefulstack.change.SystemComparison;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.model.action.KubectlText;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decides between continuing an unfinished procedure and planning a new one. It only reads the cluster. */
final class Planner {
    private final Cluster cluster;
    private final Kube kube;
    private final Target target;
    private final List<SystemComparison> systems;
    private final KubernetesVersion version;

    Planner(Cluster cluster, Kube kube, Target target, List<SystemComparison> systems) {
        this(cluster, kube, target, systems, cluster.version());
    }

    private Planner(
            Cluster cluster, Kube kube, Target target, List<SystemComparison> systems, KubernetesVersion version) {
        this.cluster = cluster;
        this.kube = kube;
        this.target = target;
        this.systems = systems;
        this.version = version;
    }

    Proposal propose(Survey survey, Options options) {
        for (Document entry : survey.entries()) {
            Proposal resumed = resume(survey, entry, options);
            if (resumed != null) {
                return resumed;
            }
        }
        // The API server rejects everything in a namespace that does not exist: see checkNewNamespaces.
        Map<Document, String> answers =
                dryRun(document -> !survey.missingNamespaces().contains(document.namespace()));
        List<Integer> accepted = new ArrayList<>();
        for (int i = 0; i < target.documents().size(); i++) {
            if ("".equals(answers.get(target.documents().get(i)))) {
                accepted.add(i);
            }
        }
        Change change = change(survey.objects(), answers);
        Journal journal = Journal.create(kube, target, new Baseline(survey.objects(), accepted));
        return new Proposal(survey, change, new Schedule(change.steps(), target), journal, null, survey.entries());
    }

    /** Returns null if the entry is for other manifests, cannot be trusted, or no longer describes the cluster. */
    private @Nullable Proposal resume(Survey survey, Document entry, Options options) {
        if (!Journal.isFor(entry, target)) {
            // The procedure finishes as it began, and the next apply adds the annotations.
            Target former = new Target(FormerManifests.of(target.manifests()));
            return Journal.isFor(entry, former)
                            && EnvironmentChange.mismatches(survey.objects().documents(), target.documents())
                                    .isEmpty()
                    ? of(former).resume(survey.with(former), entry, options)
                    : null;
        }
        Journal journal = Journal.load(kube, target);
        if (journal == null) {
            return null;
        }
        Map<Document, String> answers = new LinkedHashMap<>();
        for (int index : journal.baseline().accepted()) {
            if (index >= 0 && index < target.documents().size()) {
                answers.put(target.documents().get(index), "");
            }
        }
        Change change = change(journal.baseline().objects(), answers);
        Schedule schedule = new Schedule(change.steps(), target);
        Position position = journal.position(entry, schedule);
        if (position == null) {
            checkPruning(journal, entry, answers);
            List<SystemComparison> former = systems.stream()
                    .filter(system -> !(system instanceof StackSystems))
                    .toList();
            if (former.size() < systems.size()) {
                return new Planner(cluster, kube, target, former, version).resume(survey, entry, options);
            }
        }
        if (position == null || isOutdated(survey, journal.baseline(), schedule, position)) {
            return null;
        }
        List<Document> others = new ArrayList<>(survey.entries());
        others.remove(entry);
        return new Proposal(survey, change, schedule, journal, schedule.resume(position, options), others);
    }

    private Planner of(Target other) {
        return new Planner(cluster, kube, other, systems, version);
    }

    /** Throws if the unfinished procedure differs only in what it prunes. A new plan would drop all its remaining steps. */
    private void checkPruning(Journal journal, Document entry, Map<Document, String> answers) {
        for (boolean isWhole : List.of(true, false)) {
            Target other = new Target(target.manifests().withWholeStacks(file -> isWhole));
            Change change = of(other).change(journal.baseline().objects(), answers);
            if (journal.position(entry, new Schedule(change.steps(), other)) != null) {
                throw StoppedException.paused("nothing was changed, because an unfinished apply of these manifests "
                        + (isWhole
                                ? "deletes objects that they lack\n  fix: if they hold whole stacks, add --prune to continue it"
                                : "leaves objects alone that they lack\n  fix: to continue it, pass the same file without --prune")
                        + ". To drop its remaining steps instead, run "
                        + KubectlText.inContext(
                                cluster.context(),
                                KubectlText.call(entry, "delete", "configmap,secret", entry.name())));
            }
        }
    }

    /**
     * Whether somebody has changed a workload since the procedure stopped. Its remaining steps could then delete the PVC of a
     * member that is back, or remove a member that was never drained.
     */
    private boolean isOutdated(Survey survey, Baseline baseline, Schedule schedule, Position position) {
        Set<String> differing = Schedule.names(change(survey.objects(), Collections.emptyMap()).verdicts().stream()
                .filter(Planner::changesPods)
                .map(verdict -> verdict.spot().object().document())
                .toList());
        if (schedule.appliedBefore(position).stream()
                .anyMatch(document -> !document.kind().equals("Job")
                        && WorkloadStatus.exists(document)
                        && differing.contains(document.toString()))) {
            return true;
        }
        Map<String, Integer> replicas = new LinkedHashMap<>();
        baseline.objects().documents().forEach(object -> replicas.put(object.toString(), replicas(object)));
        Map<String, Integer> wanted = new LinkedHashMap<>();
        Workload.statefulSetsIn(target.documents())
                .forEach(set -> wanted.put(set.document().toString(), set.replicas()));
        return survey.managedObjects().stream()
                .filter(object -> object.kind().equals("StatefulSet"))
                .anyMatch(set -> {
                    Set<Integer> possible = schedule.replicasAt(position, set);
                    // Other procedures set no other number than 0 and that of the manifests.
                    return possible.isEmpty()
                            ? replicas(set) > 0
                                    && !Objects.equals(replicas.get(set.toString()), replicas(set))
                                    && wanted.getOrDefault(set.toString(), replicas(set)) != replicas(set)
                            : !possible.contains(replicas(set));
                });
    }

    private static boolean changesPods(Verdict verdict) {
        Pair pair = verdict.spot().object();
        Document before = pair.before();
        Document after = pair.after();
        return after != null
                && (before == null || verdict.effect() == Effect.ROLLS || replicas(before) != replicas(after));
    }

    private static int replicas(Document object) {
        return Nodes.integer(object.root(), 1, "spec", "replicas");
    }

    /** Throws if the API server rejects a manifest in one of the namespaces that were just created. */
    void checkNewNamespaces(List<String> namespaces) {
        StringBuilder rejected = new StringBuilder();
        Redactor redactor = Document.redactor(target.documents());
        dryRun(document -> namespaces.contains(document.namespace())).forEach((document, answer) -> {
            if (!answer.isEmpty()) {
                rejected.append("\n  " + document + ": " + redactor.message(Redactor.text(answer)));
            }
        });
        if (rejected.length() > 0) {
            throw StoppedException.failed("only the namespace was created, because the API server rejects:" + rejected);
        }
    }

    private Map<Document, String> dryRun(Predicate<Document> which) {
        return cluster.dryRun(target.manifests(), which);
    }

    private Change change(Snapshot live, Map<Document, String> answers) {
        return Change.between(live, target.manifests(), systems, version, version)
                .withDryRun(answers)
                .inContext(cluster.context());
    }
}
