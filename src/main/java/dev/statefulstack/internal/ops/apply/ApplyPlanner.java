package dev.statefulstack.internal.ops.apply;

import static java.util.function.Predicate.not;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.ops.apply.Resolution.Kind;
import dev.statefulstack.internal.ops.cluster.ClientPods;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.engine.LiveState;
import dev.statefulstack.internal.ops.engine.Owners;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.engine.TargetManifests;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.plan.RolloutHold;
import dev.statefulstack.internal.plan.Snapshots;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.checks.EnvironmentChange;
import dev.statefulstack.internal.plan.steps.StepGroup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Makes one plan of an {@code apply}. It only reads the cluster.
 *
 * <p>A stack whose operation continues is planned from the baseline in its record, and any other from the cluster. Unfinished procedures
 * get a plan of their own, so nothing else in the script can hold them up.
 */
final class ApplyPlanner {
    private final Cluster cluster;
    private final TargetManifests target;
    private final Owners owners;
    private final Comparer comparer;
    private final ProcedureFlags options;
    private final Map<StackName, List<Document>> scripts;

    ApplyPlanner(Cluster cluster, TargetManifests target, List<SystemComparison> systems, ProcedureFlags options) {
        this.cluster = cluster;
        this.target = target;
        this.options = options;
        owners = target.owners();
        comparer = new Comparer(systems, cluster.version(), cluster.context());
        scripts = owners.group(target.documents());
    }

    /**
     * Returns the next plan.
     *
     * @param halted the stacks that this run leaves as they are
     * @param corrected those whose correction it has tried
     */
    ApplyPlan propose(LiveState survey, Set<StackName> halted, Set<StackName> corrected) {
        Set<StackName> stacks = new TreeSet<>(scripts.keySet());
        stacks.removeAll(halted);
        EarlierRuns earlier = EarlierRuns.of(cluster.kube(), survey, stacks, comparer, options);
        checkEnvironment(survey, earlier);
        Map<StackName, List<Document>> live = owners.group(survey.objects().documents());
        Map<StackName, Resolution> resolutions = new TreeMap<>();
        earlier.operations().forEach((stack, operation) -> {
            // A rollout must not restart members while one of them is empty, or partitions are on their way.
            boolean movesData = !survey.records().of(stack).cleanup().isEmpty() && !options.isRepair();
            resolutions.put(
                    stack,
                    new Resolver(comparer, operation, live.getOrDefault(stack, List.of()), options)
                            .resolve(script(stack), isWhole(stack), !movesData && !corrected.contains(stack)));
        });
        Set<StackName> first = new TreeSet<>();
        resolutions.forEach((stack, resolution) -> {
            if (resolution.kind() != Kind.ABANDON && resolution.isProcedure()) {
                first.add(stack);
            }
        });
        Set<StackName> changed = first.isEmpty() && earlier.kept().isEmpty() ? Collections.emptySet() : changed(survey);
        earlier.checkKept(changed);
        boolean defers = !first.isEmpty()
                && stacks.removeIf(
                        stack -> !first.contains(stack) && (changed.contains(stack) || resolutions.containsKey(stack)));
        resolutions.keySet().retainAll(stacks);
        Map<StackName, StoredTarget> storedTargets = new TreeMap<>();
        // A dry run would accept any change of the immutable fields of what a cleanup restores, and misjudge a dropped
        // move.
        List<Document> recreated = new ArrayList<>();
        resolutions.values().forEach(each -> recreated.addAll(Actions.applied(each.undo())));
        for (StackName stack : stacks) {
            Resolution resolution = resolutions.get(stack);
            List<Document> objects = resolution == null ? live.getOrDefault(stack, List.of()) : resolution.objects();
            if ((resolution == null || resolution.kind() == Kind.ABANDON) && !UnfinishedApply.mayDrop(options)) {
                DroppedMove move =
                        new DroppedMove(cluster.kube(), survey.records().of(stack), script(stack));
                List<Document> unmoved = objects.stream().map(move::baseline).toList();
                unmoved.stream().filter(not(objects::contains)).forEach(recreated::add);
                objects = unmoved;
            }
            storedTargets.put(
                    stack,
                    resolution != null && resolution.kind() == Kind.CONTINUE
                            ? resolution.storedTarget()
                            : new StoredTarget(objects, script(stack), Collections.emptySet(), isWhole(stack), false));
        }
        return propose(survey, earlier, resolutions, storedTargets, recreated, defers);
    }

    private ApplyPlan propose(
            LiveState survey,
            EarlierRuns earlier,
            Map<StackName, Resolution> resolutions,
            Map<StackName, StoredTarget> storedTargets,
            List<Document> recreated,
            boolean defers) {
        Set<StackName> continued = ApplyPlan.with(Kind.CONTINUE, resolutions);
        List<Document> baseline = combined(survey.objects().documents(), storedTargets, StoredTarget::baseline);
        List<Document> documents = combined(target.documents(), storedTargets, StoredTarget::manifests);
        Snapshot manifests = documents.equals(target.documents()) && continued.isEmpty()
                ? target.manifests()
                : Snapshots.with(
                        target.manifests(),
                        documents,
                        each -> owners.of(each)
                                .map(storedTargets::get)
                                .filter(StoredTarget::isWhole)
                                .isPresent());
        // The API server rejects everything in a namespace that does not exist: see checkNewNamespaces.
        Map<Document, String> answers = new LinkedHashMap<>(cluster.dryRun(
                manifests,
                each -> !survey.missingNamespaces().contains(each.namespace())
                        && !owners.isIn(each, continued)
                        && AppliedManifest.find(recreated, each).isEmpty()));
        storedTargets.replaceAll(
                (stack, storedTarget) -> continued.contains(stack) ? storedTarget : storedTarget.withAnswers(answers));
        storedTargets.values().forEach(storedTarget -> answers.putAll(Comparer.answers(storedTarget)));
        Change change = comparer.of(storedTargets.values().stream().anyMatch(StoredTarget::hasFormerSteps))
                .change(Snapshots.ofCluster(baseline), manifests, answers);
        change = ClientPods.addTo(change, documents, cluster.kube());
        return new ApplyPlan(
                survey,
                earlier,
                baseline,
                documents,
                change,
                groups(change, survey, storedTargets.keySet(), resolutions),
                storedTargets,
                resolutions,
                defers);
    }

    /** Returns the stored targets' documents and those of no stack, as far as possible in the given order. */
    private List<Document> combined(
            List<Document> given,
            Map<StackName, StoredTarget> storedTargets,
            Function<StoredTarget, List<Document>> part) {
        Set<Document> own = new LinkedHashSet<>();
        storedTargets.values().forEach(storedTarget -> own.addAll(part.apply(storedTarget)));
        List<Document> all = new ArrayList<>();
        for (Document each : given) {
            if (own.remove(each) || owners.of(each).isEmpty() || each.kind().equals("Secret")) {
                all.add(each);
            }
        }
        all.addAll(own);
        return all;
    }

    /** Stacks with a record and no steps get step groups too. A rollback comes first, because its stack may be down. */
    private List<NumberedStepGroup> groups(
            Change change, LiveState survey, Set<StackName> stacks, Map<StackName, Resolution> resolutions) {
        List<NumberedStepGroup> groups = new ArrayList<>();
        Set<StackName> idle = new TreeSet<>(stacks);
        Set<StackName> held = owners.of(
                survey.managedObjects().stream().filter(RolloutHold::isMarked).toList());
        idle.removeIf(stack -> !resolutions.containsKey(stack)
                && !held.contains(stack)
                && !survey.records().of(stack).has(Section.APPLY)
                && !Cleanup.isOwed(survey.records().of(stack)));
        int offset = 0;
        for (StepGroup stepGroup : StepGroup.in(change)) {
            if (!stepGroup.steps().isEmpty()) {
                Set<StackName> own = new TreeSet<>(owners.of(stepGroup.objects()));
                own.retainAll(stacks);
                groups.add(new NumberedStepGroup(stepGroup, own, target.digest(), offset));
                offset += stepGroup.steps().size();
                idle.removeAll(own);
            }
        }
        StepGroup nothing = new StepGroup(List.of(), List.of(), false);
        for (StackName stack : idle) {
            Resolution resolution = resolutions.get(stack);
            groups.add(
                    resolution != null && !resolution.undo().isEmpty() ? 0 : groups.size(),
                    new NumberedStepGroup(nothing, Collections.singleton(stack), target.digest(), offset));
        }
        return groups.isEmpty()
                ? List.of(new NumberedStepGroup(nothing, Collections.emptySet(), target.digest(), 0))
                : groups;
    }

    private Set<StackName> changed(LiveState survey) {
        Change change = comparer.change(survey.objects(), target.manifests(), Collections.emptyMap());
        return owners.of(Stream.concat(
                        StepGroup.whole(change).objects().stream(),
                        change.of(Effect.FAILING).stream()
                                .map(verdict -> verdict.spot().object().document()))
                .toList());
    }

    /** Throws if another environment's script would continue an operation, which needs nothing from that script. */
    private void checkEnvironment(LiveState survey, EarlierRuns earlier) {
        earlier.operations().forEach((stack, operation) -> {
            if (!EnvironmentChange.mismatches(operation.storedTarget().manifests(), script(stack))
                    .isEmpty()) {
                for (EnvironmentChange.Mismatch mismatch :
                        EnvironmentChange.mismatches(survey.objects().documents(), script(stack))) {
                    throw RunningStack.refusal(mismatch.what(), mismatch.fix(cluster.context()));
                }
            }
        });
    }

    private List<Document> script(StackName stack) {
        return scripts.getOrDefault(stack, List.of());
    }

    private boolean isWhole(StackName stack) {
        return script(stack).stream()
                .anyMatch(each -> WorkloadStatus.exists(each) && Snapshots.isWhole(target.manifests(), each));
    }

    /** Throws if the API server rejects a manifest in one of the namespaces that were just created. */
    void checkNewNamespaces(List<String> namespaces) {
        StringBuilder rejected = new StringBuilder();
        cluster.dryRun(target.manifests(), document -> namespaces.contains(document.namespace()))
                .forEach((document, answer) -> {
                    if (!answer.isEmpty()) {
                        rejected.append("\n  " + document + ": " + answer);
                    }
                });
        if (rejected.length() > 0) {
            throw StoppedException.failed("only the namespace was created, because the API server rejects:" + rejected);
        }
    }
}
