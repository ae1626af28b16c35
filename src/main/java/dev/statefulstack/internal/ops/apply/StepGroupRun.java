package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.Step;
import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.apply.Resolution.Kind;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.engine.ActionRunner;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.Guard;
import dev.statefulstack.internal.ops.engine.Owners;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.engine.SessionConsole;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.ops.replace.VolumeMove;
import dev.statefulstack.internal.ops.runner.ProcedureRunner;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.plan.StackSystems;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Selection;
import dev.statefulstack.internal.plan.action.Wait;
import dev.statefulstack.internal.plan.action.Write;
import dev.statefulstack.internal.plan.steps.RequiredSecrets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs one step group: it cleans up what its stacks abandon, runs the steps, waits for the pods, and deletes the records. It saves each stack's
 * progress before each action, and skips what an earlier run has finished.
 */
final class StepGroupRun {
    private final ApplyPlan proposal;
    private final NumberedStepGroup group;
    private final ClusterSession session;
    private final List<SystemComparison> systems;
    private final ProcedureFlags options;
    private final ProgressLog log;
    private final Owners owners;
    private final ActionRunner runner;
    private final Disruptions disruptions;
    private final StepGroupProgress progress;
    private final Rollouts rollouts;

    StepGroupRun(ApplyPlan proposal, NumberedStepGroup group, ClusterSession session, List<SystemComparison> systems) {
        this.proposal = proposal;
        this.group = group;
        this.session = session;
        this.systems = systems;
        options = session.options;
        log = session.log;
        owners = proposal.owners();
        log.hideSecretsOf(proposal.manifests());
        log.hideSecretsOf(proposal.baseline());
        runner = session.runner();
        disruptions = new Disruptions(proposal, group);
        progress = new StepGroupProgress(proposal, group, session);
        rollouts = new Rollouts(proposal, group, session, systems, disruptions, progress.unapplied());
    }

    /** @param awaitsAll whether the last step group also awaits unchanged workloads */
    void run(boolean awaitsAll) {
        boolean isLast = group.equals(proposal.groups().getLast());
        List<Document> awaited = awaited(isLast && awaitsAll);
        int last = group.steps().size();
        runner.keepServerSide(LastApplied.record(
                session.cluster,
                proposal.survey().managedObjects().stream()
                        .filter(this::isOwnOrShared)
                        .toList()));
        runner.watch(servers(awaited));
        StoppedException.within(
                "stopped before the steps: ",
                "\nRun the same command to continue. If these manifests repair the stack, add --repair.",
                this::prepare);
        for (int step = progress.start().step(); step < last; step++) {
            run(step);
        }
        if (isLast) {
            log.heading("step " + (proposal.steps() + 1) + "/" + (proposal.steps() + 1) + ": "
                    + NumberedStepGroup.FINAL_WAIT);
        }
        StoppedException.within(
                "the workloads are not ready: ", "\nRun the same command to keep waiting, or apply a fix.", () -> {
                    progress.save(StepPosition.before(last));
                    if (group.firstApply() == last) {
                        runner.apply(unplanned());
                    }
                    rollouts.finishAll();
                    session.waiter.untilAll(options.timeout(), awaited, servers(awaited), WorkloadStatus::isComplete);
                });
        StoppedException.within("stopped in the cleanup: ", ProcedureRunner.RUN_AGAIN, () -> {
            for (StackName stack : progress.stacks()) {
                cleanup(stack).settle(false);
                cleanup(stack).dropObsolete();
            }
            new ApplyRecordWriter(session.records).delete(progress.stacks());
        });
    }

    private void prepare() {
        boolean movesVolumes = group.positions().stream()
                .anyMatch(each -> group.action(each).kind() instanceof ActionKind.MoveVolumes);
        for (StackName stack : group.stacks()) {
            Resolution resolution = proposal.resolutions().get(stack);
            if (resolution != null && !resolution.undo().isEmpty()) {
                cleanup(stack).undo(resolution, runner);
            }
            if (!options.isRepair() && (resolution == null || resolution.kind() == Kind.ABANDON)) {
                cleanup(stack).settle(movesVolumes);
            } else if (!options.isRepair() && !movesVolumes) {
                cleanup(stack).settleReplacement();
            }
        }
        rollouts.finishEarlier();
        // A Job that was deleted since has not succeeded. A correction may have new objects, which later steps need.
        List<Document> live = proposal.survey().objects().documents();
        runner.apply(progress.appliedEarlier().stream()
                .filter(each -> !WorkloadStatus.hasTtl(each) && !each.kind().equals("StatefulSet"))
                .filter(each -> AppliedManifest.find(live, each).isEmpty()
                        || (!WorkloadStatus.exists(each)
                                && (owners.of(each).isEmpty()
                                        || resolution(each)
                                                .filter(Resolution::rewritesTemplate)
                                                .isPresent())))
                .toList());
        for (int index = 0; index < progress.start().step(); index++) {
            Step step = group.steps().get(index);
            if (!group.isDone(index, options) && lacksCapacity(step)) {
                log.line("expanding again, because a PVC was replaced since step " + group.number(index));
                step.actions().forEach(action -> perform(step, action));
            }
        }
    }

    /** Whether the step expands PVCs, and one is too small. Until the manifests are applied, a replaced PVC gets the old size. */
    private boolean lacksCapacity(Step step) {
        return NumberedStepGroup.applied(step).isEmpty()
                && step.actions().stream()
                        .anyMatch(action -> action.kind() instanceof ActionKind.AwaitCapacity capacity
                                && !runner.capacity(action, capacity).isDone());
    }

    private Cleanup cleanup(StackName stack) {
        return new Cleanup(session, stack, systems);
    }

    private Optional<Resolution> resolution(@Nullable Document object) {
        return owners.of(object).map(proposal.resolutions()::get);
    }

    /** Whether the object's stack finishes with older manifests, which the next plan replaces. */
    private boolean isOutdated(@Nullable Document object) {
        return resolution(object)
                .filter(each -> each.kind() == Kind.CONTINUE && !each.isScript())
                .isPresent();
    }

    private boolean isOwnOrShared(Document object) {
        return owners.of(object).map(group.stacks()::contains).orElse(true);
    }

    /**
     * Returns the manifests that no step names: unchanged objects, and Secrets, which {@code plan} does not compare. Unchanged workloads
     * are left out, because applying one could undo an earlier step, such as a patch that keeps its volumes.
     */
    private List<Document> unplanned() {
        Set<String> planned = NumberedStepGroup.names(proposal.applied());
        return proposal.manifests().stream()
                .filter(each -> !WorkloadStatus.exists(each) && !planned.contains(each.toString()))
                .filter(each -> each.kind().equals("Secret") || (isOwnOrShared(each) && !isOutdated(each)))
                .toList();
    }

    /** Returns the workloads to wait for. A system that the change does not touch cannot fail it. */
    private List<Document> awaited(boolean awaitsAll) {
        Set<String> changed = NumberedStepGroup.names(group.applied());
        return proposal.manifests().stream()
                .filter(WorkloadStatus::exists)
                .filter(each -> each.kind().equals("StatefulSet") || !isOutdated(each))
                .filter(each -> awaitsAll
                        || changed.contains(each.toString())
                        || initializesFrom(each, group.applied())
                        || (changed.isEmpty() && group.stacks().isEmpty())
                        || (owners.isIn(each, group.stacks())
                                && (changed.isEmpty()
                                        || resolution(each)
                                                .filter(earlier -> earlier.kind() == Kind.ABANDON)
                                                .isPresent())))
                .toList();
    }

    /** A new ConfigMap can fix an init container that keeps failing, such as a restore, without a new pod template. */
    private static boolean initializesFrom(Document object, List<Document> applied) {
        Workload set = new Workload(object);
        return set.isStatefulSet()
                && set.initContainers().stream()
                        .flatMap(container -> Nodes.maps(container, "volumeMounts").stream())
                        .flatMap(mount ->
                                ConfigNames.ofVolume(Nodes.named(set.volumes(), Nodes.text(mount, "name"))).stream())
                        .anyMatch(name -> applied.stream()
                                .anyMatch(each -> each.kind().equals("ConfigMap")
                                        && each.name().equals(name)
                                        && each.namespace().equals(set.namespace())));
    }

    /** Returns the StatefulSets and Deployments of the stacks that the run waits for. */
    private List<Document> servers(List<Document> awaited) {
        Set<String> stacks = awaited.stream().map(Document::stackId).collect(Collectors.toSet());
        return proposal.manifests().stream()
                .filter(workload ->
                        WorkloadStatus.exists(workload) && !workload.kind().equals("Job"))
                .filter(workload -> stacks.contains(workload.stackId()))
                .toList();
    }

    private void run(int index) {
        Step step = group.steps().get(index);
        int number = group.number(index);
        log.heading("step " + number + "/" + (proposal.steps() + 1) + ": " + RequiredSecrets.titleInApply(step));
        List<StepPosition> pending = progress.pending(index);
        if (group.isDone(index, options) || pending.isEmpty()) {
            log.line(
                    "skipped: " + (pending.isEmpty() ? "an earlier run has finished it" : "--done " + group.id(index)));
            return;
        }
        String advice = advice(index, step);
        // Before the first step there is nothing to remember, and a fresh plan is better than an old one.
        if (index > 0) {
            StoppedException.within(
                    "stopped at step " + number + ": ", advice, () -> progress.save(StepPosition.before(index)));
        }
        pauseIfNeeded(index, step);
        StoppedException.within("stopped at step " + number + ": ", () -> rollouts.rollbackFirst() + advice, () -> {
            List<StepPosition> all = group.positions().stream()
                    .filter(each -> each.step() == index)
                    .toList();
            List<StepPosition> deletions = earlierOrphanings(all);
            OrphanedPods orphans = new OrphanedPods(group, session, runner);
            deletions.forEach(orphans::bringBackLost);
            passGates(index);
            deletions.stream()
                    .filter(each -> !pending.contains(each) && orphans.mustRepeat(each))
                    .forEach(each -> perform(step, group.action(each)));
            for (StepPosition position : !all.equals(pending) && lacksCapacity(step) ? all : pending) {
                Action action = group.action(position);
                Guard guard = disruptions.beforePodDeletion(index, action);
                if (guard != null) {
                    session.gate.pass(guard, Disruptions.deletedPod(action));
                }
                // Before the save, so that a failed precondition does not count as the point of no return.
                action.preconditions().forEach(check -> perform(step, check));
                // A change that is refused at once leaves nothing to continue.
                if (index > 0 || !(action.kind() instanceof ActionKind.CheckVolumes)) {
                    progress.save(position);
                }
                if (index == group.firstApply() && position.equals(pending.getFirst())) {
                    runner.apply(unplanned());
                }
                if (SessionConsole.isNeedless(session, action)) {
                    log.line("not needed: " + step.command(action));
                } else if (!prunesWanted(step, action) && !deletesRecoveredPods(action)) {
                    deleteStuckPods(action);
                    perform(step, rollouts.prepare(action, index >= group.firstApply()));
                }
            }
        });
    }

    /** Returns those positions at which an earlier run may have deleted a StatefulSet without its pods. */
    private List<StepPosition> earlierOrphanings(List<StepPosition> positions) {
        return positions.stream()
                .filter(each -> OrphanedPods.areLeftBy(group.action(each)))
                .filter(each -> !each.isPast(progress.start(group.action(each).target())))
                .toList();
    }

    /** A revert of larger volumes is a move. If its check refuses it, the operation that it would abandon is still the way out. */
    private String advice(int index, Step step) {
        boolean checksRevert = index == 0
                && step.actions().stream()
                        .anyMatch(action -> action.kind() instanceof ActionKind.CheckVolumes
                                && resolution(action.target())
                                        .filter(each -> each.kind() == Kind.ABANDON
                                                && each.undo().isEmpty())
                                        .isPresent());
        return checksRevert
                ? "\nRun the same command to check again, or finish the earlier apply with the manifests that began it."
                : "\nRun the same command to continue from there. If you do the step by hand, add --done "
                        + group.id(index) + ".";
    }

    private void passGates(int index) {
        for (Guard guard : disruptions.before(index)) {
            if (guard.isIrreversible()) {
                rollouts.finishApplied();
            }
            Document set = guard.sets().stream().findFirst().orElse(null);
            StepPosition start = progress.start(set);
            if (start.step() == index && start.action() >= 0) {
                disruptions.beforeResuming(start, runner::notApplied).stream()
                        .filter(each -> each.sets().equals(guard.sets()))
                        .forEach(session.gate::pass);
            } else if (start.step() <= index) {
                session.gate.pass(guard);
            }
        }
    }

    /** Whether older manifests would delete an object that the script has again. */
    private boolean prunesWanted(Step step, Action action) {
        Document object = action.target();
        return object != null
                && action.kind() instanceof Write.Delete delete
                && delete.objects().equals(Selection.of(object))
                && isOutdated(object)
                && !object.kind().equals("StatefulSet")
                && NumberedStepGroup.applied(step).isEmpty()
                && AppliedManifest.find(proposal.survey().target().documents(), object)
                        .isPresent();
    }

    /** Whether pods that the plan has found stuck are ready by now. The rollout then replaces them, one at a time. */
    private boolean deletesRecoveredPods(Action action) {
        return action.isForUnreadyPods()
                && action.kind() instanceof Write.Delete delete
                && session.kube.get(action.namespace(), delete.objects().query().toArray(String[]::new)).stream()
                        .allMatch(Document::isReady);
    }

    /** Deletes the unready pods that lack a corrected template, before the wait for them. The controller would wait for them too. */
    private void deleteStuckPods(Action action) {
        Document manifest = action.target();
        if (manifest != null
                && manifest.kind().equals("StatefulSet")
                && ((action.kind() instanceof Wait.RolledOut && !rollouts.holds(manifest))
                        || action.kind() instanceof Wait.PodReady)
                && resolution(manifest).filter(Resolution::rewritesTemplate).isPresent()) {
            RunningStack.stuckPods(session, new Workload(manifest))
                    .forEach(pod -> session.run(Actions.deletePod(new Workload(manifest), pod)));
        }
    }

    private void perform(Step step, Action action) {
        if (RequiredSecrets.isCheck(step)) {
            runner.check(action);
            return;
        }
        switch (action.kind()) {
            case ActionKind.SystemProcedure _ -> SessionConsole.run(session, action);
            case ActionKind.CheckVolumes(var set) -> volumeMove(set).check();
            case ActionKind.MoveVolumes move -> volumeMove(move.set()).run();
            default -> runner.run(action, step.command(action));
        }
    }

    private VolumeMove volumeMove(Workload set) {
        return new VolumeMove(session, set, Objects.requireNonNull(StackSystems.of(set, systems)));
    }

    private void pauseIfNeeded(int index, Step step) {
        String obstacle = group.obstacle(index, options);
        if (obstacle.isEmpty()) {
            return;
        }
        StringBuilder text = new StringBuilder("paused before step " + group.number(index) + ": " + obstacle);
        text.append("\n  ").append(step.title());
        step.commands().forEach(command -> text.append("\n    ").append(command));
        throw StoppedException.paused(text.toString());
    }
}
