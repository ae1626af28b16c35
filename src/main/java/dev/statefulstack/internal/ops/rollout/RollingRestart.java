package dev.statefulstack.internal.ops.rollout;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.Guard;
import dev.statefulstack.internal.ops.engine.Premises;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStack.Member;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.ops.runner.ClusterProcedure;
import dev.statefulstack.internal.ops.runner.PlannedSteps;
import dev.statefulstack.internal.ops.runner.ProcedureRunner;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Restarts a stack's members with a {@link Roller}. {@code kubectl rollout restart}
 * would wait only for ready pods, could move the leader at each pod, and changes a field that Flux reverts with a second restart.
 */
public record RollingRestart(RunningStack stack) implements ClusterProcedure {
    /** The note with the UIDs of the pods that ran when the restart began. */
    private static final String PODS = "pods";

    @Override
    public Optional<PlannedSteps> plan(ProcedureRunner runner) {
        LiveStack found = stack.found();
        Premises premises = stack.premises();
        stack.check(found, Section.RESTART, runner.options());
        List<Member> left = left(found, stack.record());
        List<Member> pods = left.isEmpty() ? among(found, uids(found.members())) : left;
        if (pods.isEmpty()) {
            throw RunningStack.refusal(found + " has no pod", "run statefulstack doctor -n " + found.namespace());
        }
        preview(runner, pods, !left.isEmpty());
        runner.out().print(stack.primaryLosses(premises, pod -> true));
        List<Action> actions = pods.stream()
                .flatMap(member -> Actions.replace(member.set(), List.of(member.name())).stream())
                .toList();
        return Optional.of(
                new PlannedSteps("restart", List.of(stack.name()), session -> run(session, uids(pods), !left.isEmpty()))
                        .assuming(premises)
                        .rechecking(() -> stack.check(stack.now(), Section.RESTART, runner.options()))
                        .preflight(actions, found)
                        .advising(_ -> ProcedureRunner.RUN_AGAIN)
                        .advisingOnChecks()
                        .recordedIn(Section.RESTART, List.of(stack.name()))
                        .finishing(session -> session.log.heading("restarted")));
    }

    /**
     * Replaces the pods with these UIDs.
     *
     * @param hasBegun whether an earlier run has disrupted the stack, so that it may take long to recover
     */
    private void run(ClusterSession session, Set<String> old, boolean hasBegun) {
        // A run that the gate stops at once leaves nothing to continue.
        if (!hasBegun && among(stack.now(), old).stream().allMatch(Member::isReady)) {
            session.gate.pass(stack.guard());
        }
        session.records.add(
                stack.name(), Section.RESTART, Collections.singletonMap(PODS, String.join("\n", new TreeSet<>(old))));
        session.log.heading("restarting " + stack.found());
        Roller.OldPods pods = member -> old.contains(member.uid());
        Roller.run(session, List.of(new Roller(session, new Evictions(session), stack, Guard.Scope.ALL, pods)));
    }

    @Override
    public void checkArguments(ProcedureFlags options) {
        LiveStack found = stack.found();
        if (found.sets().isEmpty()) {
            throw new UnusableInputException(found + " has no StatefulSet, and a Deployment needs no order\n  fix: run "
                    + Actions.printed(
                            List.of(Actions.restart(found.main().getFirst().document()))));
        }
    }

    /** Returns the members that an unfinished restart has yet to reach. */
    public static List<Member> left(LiveStack stack, OperationRecord record) {
        return among(stack, record.get(Section.RESTART, PODS).lines().collect(Collectors.toSet()));
    }

    private static Set<String> uids(List<Member> members) {
        return members.stream().map(Member::uid).filter(uid -> !uid.isEmpty()).collect(Collectors.toSet());
    }

    private static List<Member> among(LiveStack stack, Set<String> uids) {
        return stack.members().stream()
                .filter(member -> uids.contains(member.uid()))
                .toList();
    }

    private void preview(ProcedureRunner runner, List<Member> pods, boolean isResumed) {
        if (isResumed) {
            runner.preview("An earlier restart stopped. This one continues with the pods that it has left.");
        }
        runner.preview("Restart of " + stack.found() + ": delete "
                + pods.stream().map(Member::name).sorted().collect(Collectors.joining(", "))
                + (pods.size() > 1 ? ", one at a time." : "."));
        if (stack.found().members().size() == 1) {
            runner.preview("It has one pod, so this is downtime.");
        } else if (!stack.leaderTerm().isEmpty()) {
            runner.preview("The " + stack.leaderTerm() + " is last"
                    + (stack.handover() == null ? "." : ", and hands over first."));
        }
        StackOps system = stack.found().ops();
        pods.stream()
                .map(Member::set)
                .distinct()
                .filter(set -> !set.hasPersistentVolumes() && (system == null || system.storesData()))
                .forEach(set -> runner.preview(
                        "warning: " + set.document() + " has no persistent volume, so each pod starts empty"));
    }
}
