package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.ops.engine.ActionRunner;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.engine.SessionConsole;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.ops.replace.Replacement;
import dev.statefulstack.internal.ops.rollout.RollingRestart;
import dev.statefulstack.internal.plan.StackSystems;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Wait;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Pays what the operation record of one stack owes, before {@code apply} changes that stack. Each part is safe to run twice. */
record Cleanup(ClusterSession session, StackName stack, List<SystemComparison> systems) {
    /** Whether a record has notes that any {@code apply} of its stack must settle. */
    static boolean isOwed(OperationRecord record) {
        return record.has(Section.REPLACE) || record.has(Section.REBALANCE);
    }

    /** Takes back the steps of an abandoned operation. A Job that it has left may still work on a volume, so that ends first. */
    void undo(Resolution resolution, ActionRunner runner) {
        ApplyRecordWriter writer = new ApplyRecordWriter(session.records);
        session.log.heading("abandoning the unfinished apply of " + stack);
        writer.abandon(resolution.operation());
        for (Action action : resolution.undo()) {
            session.lock.check();
            if (action.kind() instanceof ActionKind.RunJob job) {
                runner.jobs().end(job.job());
            } else if (session.options.isRepair()
                    && (action.kind() instanceof Wait || action.kind() instanceof ActionKind.InPod)) {
                session.log.line("warning: --repair does not wait for the servers, so run this when they are ready: "
                        + RunningStack.line(session.cluster.context(), action));
            } else {
                runner.run(action, RunningStack.line(session.cluster.context(), action));
            }
        }
        writer.delete(List.of(stack));
    }

    /** Ends a replacement and a reassignment that no step is going to continue. */
    void settle(boolean keepsReplacement) {
        if (!keepsReplacement) {
            settleReplacement();
        }
        owing(Section.REBALANCE).map(RunningStack::found).ifPresent(found -> {
            session.log.heading("cleaning up the reassignment of " + stack);
            Objects.requireNonNull(found.ops())
                    .abandon(found.sets(), new SessionConsole(session, stack, Section.REBALANCE));
            session.records.clear(List.of(stack), Section.REBALANCE);
        });
    }

    void settleReplacement() {
        owing(Section.REPLACE).ifPresent(running -> Replacement.settle(session, running, ""));
    }

    /** Returns the stack if its record has the section, and its servers can be asked. */
    private Optional<RunningStack> owing(Section section) {
        return session.records.of(stack).has(section)
                ? running()
                        .filter(each ->
                                !each.found().isStopped() && each.found().ops() != null)
                : Optional.empty();
    }

    /** Drops a restart whose pods are all gone, and with the user's flag a rotation. */
    void dropObsolete() {
        OperationRecord record = session.records.of(stack);
        if (record.has(Section.RESTART)
                && running()
                        .filter(each ->
                                !RollingRestart.left(each.found(), record).isEmpty())
                        .isEmpty()) {
            session.records.clear(List.of(stack), Section.RESTART);
        }
        if (record.has(Section.ROTATE) && UnfinishedApply.mayDrop(session.options)) {
            session.records.clear(List.of(stack), Section.ROTATE);
        }
    }

    private Optional<RunningStack> running() {
        return LiveStacks.read(session.kube, stack.namespace(), StackSystems.among(systems)).stream()
                .filter(each -> each.name().equals(stack.name()) && !each.sets().isEmpty())
                .findFirst()
                .map(found -> new RunningStack(session.kube, found));
    }
}
