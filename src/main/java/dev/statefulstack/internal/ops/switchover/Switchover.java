package dev.statefulstack.internal.ops.switchover;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.Premises;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.health.Promotion;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.ops.live.Roles;
import dev.statefulstack.internal.ops.runner.ClusterProcedure;
import dev.statefulstack.internal.ops.runner.PlannedSteps;
import dev.statefulstack.internal.ops.runner.ProcedureRunner;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * {@code switchover}: another member leads, and the stack is healthy again. With an accepted risk, it is a {@link ForcedPromotion}.
 *
 * @param to the pod that takes over; empty for the one with the least lag
 */
public record Switchover(RunningStack stack, String to) implements ClusterProcedure {
    @Override
    public Optional<PlannedSteps> plan(ProcedureRunner runner) {
        ForcedPromotion promotion = new ForcedPromotion(stack);
        if (!runner.options().acceptedRisks().isEmpty()) {
            return promotion.plan(runner);
        }
        LiveStack found = stack.found();
        Premises premises = stack.premises();
        stack.check(found, Section.RESTART, runner.options());
        Roles roles = stack.roles(found);
        String primary = roles.leader()
                .orElseThrow(() -> RunningStack.refusal(
                        "the " + stack.leaderTerm() + " of " + found + " is unknown: " + stack.noLeader(roles),
                        "run statefulstack doctor --ask-servers -n " + found.namespace()
                                + (promotion.isPossible()
                                        ? "\n  To promote a replica, and lose the writes that it lacks, add --accept-risk "
                                                + Promotion.RISK
                                        : "")));
        if (primary.equals(to)) {
            runner.preview(to + " is the " + stack.leaderTerm() + " of " + found + " already, so nothing changes.");
            return Optional.empty();
        }
        String successor = transfer()
                .successor(found, roles, to)
                .orElseThrow(() -> RunningStack.refusal(
                        (to.isEmpty() ? "no other member is" : to + " is not") + " ready and following " + primary
                                + LeaderTransfer.obstacles(found, roles),
                        "statefulstack status " + found.name() + " -n " + found.namespace() + " shows each member"));
        preview(runner, primary, successor, stack.primaryLosses(premises, pod -> true));
        return Optional.of(
                new PlannedSteps("switch over", List.of(stack.name()), session -> run(session, primary, successor))
                        .assuming(premises)
                        .advising(_ -> "\nstatefulstack status shows the " + stack.leaderTerm() + "."));
    }

    private void run(ClusterSession session, String primary, String successor) {
        stack.check(stack.now(), Section.RESTART, session.options);
        stack.awaitAvailable(session);
        session.gate.pass(stack.guard());
        LiveStack now = stack.now();
        Roles roles = stack.roles(now);
        if (!roles.leader().equals(Optional.of(primary))) {
            throw StoppedException.failed(
                    primary + " is no longer known to be the " + stack.leaderTerm() + ", so nothing was changed");
        }
        if (roles.role(successor).filter(role -> role.obstacle().isEmpty()).isEmpty()) {
            throw StoppedException.failed(successor + " is no longer known to be fit to lead, so nothing was changed"
                    + LeaderTransfer.obstacles(now, roles));
        }
        String leader = transfer().move(session, primary, successor);
        session.gate.awaitRecovery(stack.guard());
        session.log.heading("switched over to " + leader);
    }

    @Override
    public void checkArguments(ProcedureFlags options) {
        LeaderTransfer transfer = transfer();
        LiveStack found = stack.found();
        if (!to.isEmpty() && transfer.isOnStop()) {
            throw new UnusableInputException(
                    "--to: " + found.system() + " chooses the new primary itself\n  fix: remove --to");
        }
        if (!to.isEmpty() && !found.isStopped() && found.member(to).isEmpty()) {
            throw new UnusableInputException("--to: " + found + " has no pod '" + to + "'\n  fix: name one of "
                    + found.members().stream().map(LiveStack.Member::name).collect(Collectors.joining(", ")));
        }
        if (!options.acceptedRisks().isEmpty()) {
            new ForcedPromotion(stack).checkArguments(options);
        }
    }

    private LeaderTransfer transfer() {
        return LeaderTransfer.of(stack).orElseThrow(this::unsupported);
    }

    private UnusableInputException unsupported() {
        LiveStack found = stack.found();
        return new UnusableInputException(found + " has no switchover, because "
                + (stack.leaderTerm().isEmpty()
                        ? "it has no primary"
                        : found.system() + " has no command that moves its leader")
                + "\n  fix: to replace its pods one at a time, run statefulstack restart " + found.name() + " -n "
                + found.namespace());
    }

    private void preview(ProcedureRunner runner, String primary, String successor, String losses) {
        boolean isOnStop = transfer().isOnStop();
        runner.preview("Switchover of " + stack.found() + ": the " + stack.leaderTerm() + " moves from " + primary
                + " to " + (isOnStop ? "a replica." : successor + "."));
        runner.preview((isOnStop ? "Its pod hands over while it restarts. " : "") + "Writes pause for a moment.");
        runner.out().print(losses);
        transfer().actions(primary, successor).forEach(runner::preview);
    }
}
