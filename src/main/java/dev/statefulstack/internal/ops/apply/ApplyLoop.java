package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.ops.apply.Resolution.Kind;
import dev.statefulstack.internal.ops.apply.StackProgress.Mark;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.LiveState;
import dev.statefulstack.internal.ops.engine.TargetManifests;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.ops.preflight.Preflight;
import dev.statefulstack.internal.ops.record.Lock;
import dev.statefulstack.internal.plan.StackDependencies;
import dev.statefulstack.internal.plan.SystemComparison;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Runs the step groups of a proposal, each under the locks of its own stacks. If it has continued an operation, it plans the rest of the script
 * from what the cluster has then, asks again, and runs that.
 *
 * <p>A stack that pauses, is locked, or fails in an earlier run's operation holds up only its clients. Any other failure ends the run.
 */
final class ApplyLoop {
    private final ClusterSession session;
    private final ApplyPlanner planner;
    private final List<SystemComparison> systems;

    /** Prints a later plan, and throws unless it may run. */
    private final Consumer<ApplyPlan> approval;

    /** The stacks that stay locked from the first step group to the last. */
    private final Set<StackName> alwaysLocked;

    private final Set<StackName> checked = new HashSet<>();
    private final Set<StackName> halted = new TreeSet<>();
    private final Set<StackName> corrected = new TreeSet<>();
    private final List<StoppedException> stops = new ArrayList<>();
    private ApplyPlan proposal;

    /** Whether the runner has run the preflight checks of the whole proposal. */
    private boolean isPreflighted;

    /** Whether the objects of no stack were compared with the plan. Any step group may write them, so only the first can. */
    private boolean hasCheckedShared;

    /** Whether a step group was left out that also has stacks which need not wait. */
    private boolean hasSkippedOthers;

    ApplyLoop(
            ClusterSession session,
            ApplyPlanner planner,
            List<SystemComparison> systems,
            ApplyPlan first,
            Set<StackName> alwaysLocked,
            Consumer<ApplyPlan> approval) {
        this.session = session;
        this.planner = planner;
        this.systems = systems;
        this.approval = approval;
        this.alwaysLocked = alwaysLocked;
        proposal = first;
        isPreflighted = first.isSingleGroup();
    }

    /** @param awaitsAll whether unchanged workloads are awaited too, because they may have lacked a Secret */
    void run(boolean awaitsAll) {
        try {
            do {
                proposal.earlier().convert(session);
                proposal.groups().forEach(group -> run(group, awaitsAll && stops.isEmpty()));
            } while ((proposal.continues() || hasSkippedOthers) && planNext());
        } catch (StoppedException last) {
            stops.add(last);
        }
        if (!stops.isEmpty()) {
            throw StoppedException.all(stops);
        }
    }

    private boolean planNext() {
        TargetManifests target = proposal.survey().target();
        corrected.addAll(proposal.with(Kind.CORRECT));
        checked.clear();
        isPreflighted = false;
        hasCheckedShared = false;
        hasSkippedOthers = false;
        if (halted.containsAll(target.owners().of(target.documents()))) {
            return false;
        }
        StoppedException.within("in the rest of the manifests, ", "", () -> {
            proposal = planner.propose(LiveState.of(session.cluster, target), halted, corrected);
            if (proposal.hasWork()) {
                approval.accept(proposal);
            }
        });
        return proposal.hasWork();
    }

    private void run(NumberedStepGroup group, boolean awaitsAll) {
        Set<StackName> stacks = group.stacks();
        if (!Collections.disjoint(stacks, halted)) {
            session.log.heading("not applied yet, because a server that they use has not finished: "
                    + Counts.first(
                            5,
                            stacks.stream()
                                    .filter(halted::contains)
                                    .map(StackName::toString)
                                    .toList()));
            hasSkippedOthers |= !halted.containsAll(stacks);
            return;
        }
        try {
            lock(stacks);
            if (!isPreflighted) {
                Preflight.check(
                        session, proposal.remaining(group, session.options), proposal.baseline(), proposal.manifests());
            }
            new StepGroupRun(proposal, group, session, systems).run(awaitsAll);
        } catch (Lock.BusyException busy) {
            halt(stacks, busy.asFailure());
        } catch (StoppedException stop) {
            if (!stop.isPause()
                    && !stacks.isEmpty()
                    && proposal.with(Kind.CORRECT).containsAll(stacks)) {
                // The operation's own remaining steps may be what the stack lacks.
                session.log.heading("the correction follows the operation, because it has "
                        + String.valueOf(stop.getMessage()).lines().findFirst().orElse(""));
            } else if (stop.isPause()
                    || stacks.stream()
                            .anyMatch(stack -> proposal.survey()
                                    .records()
                                    .of(stack)
                                    .operation()
                                    .isPresent())) {
                halt(stacks, stop);
            } else {
                throw stop;
            }
        }
    }

    /** Leaves the stacks as they are. Their clients wait too, unless they have their new manifests. */
    private void halt(Set<StackName> stacks, StoppedException stop) {
        stops.add(stop);
        halted.addAll(stacks);
        TargetManifests target = proposal.survey().target();
        StackDependencies dependencies = StackDependencies.of(target.documents());
        Map<StackName, List<Document>> scripts = target.owners().group(target.documents());
        Set<String> behind = new HashSet<>();
        for (StackName stack : stacks) {
            Resolution resolution = proposal.resolutions().get(stack);
            boolean hasScript = resolution == null || resolution.kind() != Kind.CONTINUE || resolution.isScript();
            if (!hasScript
                    || !StackProgress.of(session.records.of(stack).section(Section.APPLY))
                            .is(Mark.APPLIED)) {
                scripts.getOrDefault(stack, List.of()).forEach(each -> behind.add(each.stackId()));
            }
        }
        for (int known = 0; known < behind.size(); ) {
            known = behind.size();
            scripts.forEach((stack, manifests) -> {
                if (manifests.stream()
                        .anyMatch(each -> !Collections.disjoint(dependencies.needs(each.stackId()), behind))) {
                    halted.add(stack);
                    manifests.forEach(each -> behind.add(each.stackId()));
                }
            });
        }
    }

    /** Locks these stacks in place of the former ones, and throws unless they are as they were planned. */
    void lock(Set<StackName> stacks) {
        Set<StackName> all = new TreeSet<>(stacks);
        all.addAll(alwaysLocked);
        session.hold(all);
        all.removeAll(checked);
        proposal.survey().checkUnchanged(session, all, !hasCheckedShared);
        hasCheckedShared = true;
        checked.addAll(all);
    }
}
