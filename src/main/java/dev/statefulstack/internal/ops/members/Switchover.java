package dev.statefulstack.internal.ops.members;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.check.Printable;
import dev.statefulstack.internal.model.action.Action;
import dev.statefulstack.internal.model.action.Actions;
import dev.statefulstack.internal.model.health.Diagnostics;
import dev.statefulstack.internal.model.health.Handover;
import dev.statefulstack.internal.model.health.Promotion;
import dev.statefulstack.internal.model.health.Role;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Waiter.Poll;
import dev.statefulstack.internal.ops.engine.Options;
import dev.statefulstack.internal.ops.engine.Premises;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.engine.Session;
import dev.statefulstack.internal.ops.engine.User;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.live.Roles;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Moves a stack's primary or leader to another member: shows the command, asks, takes the stack's lock, and runs it. */
@Internal
public final class Switchover {
    /** A handover that takes longer has been refused. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final RunningStack stack;
    private final Handover handover;

    private Switchover(RunningStack stack, Handover handover) {
        this.stack = stack;
        this.handover = handover;
    }

    /** Empty if the system cannot move its leader. */
    public static Optional<Switchover> of(RunningStack stack) {
        return Optional.ofNullable(stack.handover()).map(handover -> new Switchover(stack, handover));
    }

    /**
     * Returns when another member leads, and the stack is healthy again. With an accepted risk, it is a {@link ForcedPromotion}.
     *
     * @param to the pod that takes over; empty for the one with the least lag
     * @throws StoppedException otherwise
     */
    public static void run(
            Cluster cluster,
            LiveStack found,
            String to,
            List<Diagnostics> diagnostics,
            Options options,
            User user,
            PrintStream out) {
        RunningStack stack = new RunningStack(cluster.kube(), found);
        Switchover switchover = of(stack).orElseThrow(() -> unsupported(stack));
        switchover.checkSuccessor(to);
        ForcedPromotion promotion = new ForcedPromotion(stack);
        Session session = new Session(cluster, diagnostics, options, user, out);
        if (!options.acceptedRisks().isEmpty()) {
            promotion.run(session, user, out);
            return;
        }
        out.println(cluster.contextLine());
        Premises premises = stack.premises();
        stack.check(found, OperationRecord.Section.RESTART, options);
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
            out.println(Printable.line(
                    to + " is the " + stack.leaderTerm() + " of " + found + " already, so nothing changes."));
            return;
        }
        String successor = switchover
                .successor(found, roles, to)
                .orElseThrow(() -> RunningStack.refusal(
                        (to.isEmpty() ? "no other member is" : to + " is not") + " ready and following " + primary
                                + obstacles(found, roles),
                        "statefulstack status " + found.name() + " -n " + found.namespace() + " shows each member"));
        switchover.print(primary, successor, stack.primaryLosses(premises, pod -> true), cluster.context(), out);
        if (!user.approves()) {
            throw StoppedException.paused("nothing was changed. To switch over, answer yes or add --yes");
        }
        session.locked(List.of(stack.name()), () -> {
            premises.check();
            StoppedException.within(
                    "stopped: ",
                    "\nstatefulstack status shows the " + stack.leaderTerm() + ".",
                    () -> switchover.execute(session, primary, successor));
        });
    }

    private static UnusableInputException unsupported(RunningStack stack) {
        LiveStack found = stack.found();
        return new UnusableInputException(found + " has no switchover, because "
                + (stack.leaderTerm().isEmpty()
                        ? "it has no primary"
                        : found.system() + " has no command that moves its leader")
                + "\n  fix: to replace its pods one at a time, run statefulstack restart " + found.name() + " -n "
                + found.namespace());
    }

    private void checkSuccessor(String to) {
        LiveStack found = stack.found();
        if (!to.isEmpty() && handover.isOnStop()) {
            throw new UnusableInputException(
                    "--to: " + found.system() + " chooses the new primary itself\n  fix: remove --to");
        }
        if (!to.isEmpty() && !found.isStopped() && found.member(to).isEmpty()) {
            throw new UnusableInputException("--to: " + found + " has no pod '" + to + "'\n  fix: name one of "
                    + found.members().stream().map(LiveStack.Member::name).collect(Collectors.joining(", ")));
        }
    }

    /** Returns the ready follower with the least lag, or the wanted one if it is such a follower. */
    public Optional<String> successor(LiveStack now, Roles roles, String wanted) {
        return now.members().stream()
                .filter(LiveStack.Member::isReady)
                .map(LiveStack.Member::name)
                .filter(pod -> wanted.isEmpty() || wanted.equals(pod))
                .filter(pod -> roles.role(pod)
                        .filter(role -> role.kind() == Role.Kind.FOLLOWER
                                && role.obstacle().isEmpty())
                        .isPresent())
                .min(Comparator.comparing(pod -> roles.lag(pod).orElse(Long.MAX_VALUE)));
    }

    /** Asks the members, and returns why every follower is unfit to lead; otherwise an empty string. */
    String lackOfSuccessor(LiveStack now) {
        Roles roles = stack.roles(now);
        String obstacles = successor(now, roles, "").isPresent() ? "" : obstacles(now, roles);
        return obstacles.isEmpty() ? "" : "waiting for a successor" + obstacles;
    }

    /** Returns why followers must not lead, to append to a sentence; empty if all may. */
    public static String obstacles(LiveStack now, Roles roles) {
        return now.members().stream()
                .flatMap(member -> roles.role(member.name()).stream())
                .filter(role -> !role.obstacle().isEmpty())
                .map(role -> "; " + role.pod() + " cannot take over: " + role.obstacle())
                .collect(Collectors.joining());
    }

    private List<Action> actions(String primary, String successor) {
        Workload set = stack.found().member(primary).orElseThrow().asStarted();
        return handover.isOnStop()
                ? List.of(Actions.deletePod(set, primary))
                : handover.commands(set, primary, successor);
    }

    private void print(String primary, String successor, String losses, String context, PrintStream out) {
        out.println(Printable.line("Switchover of " + stack.found() + ": the " + stack.leaderTerm() + " moves from "
                + primary + " to " + (handover.isOnStop() ? "a replica." : successor + ".")));
        out.println(
                handover.isOnStop()
                        ? "Its pod hands over while it restarts. Writes pause for a moment."
                        : "Writes pause for a moment.");
        out.print(losses);
        actions(primary, successor)
                .forEach(action -> out.println(Printable.line("  " + RunningStack.line(context, action))));
        out.flush();
    }

    private void execute(Session session, String primary, String successor) {
        stack.check(stack.now(), OperationRecord.Section.RESTART, session.options);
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
                    + obstacles(now, roles));
        }
        String leader = move(session, primary, successor);
        session.gate.awaitRecovery(stack.guard());
        session.log.heading("switched over to " + leader);
    }

    public boolean isOnStop() {
        return handover.isOnStop();
    }

    /** Runs the commands, and returns the new leader when the members report it. */
    public String move(Session session, String primary, String successor) {
        actions(primary, successor).forEach(session::run);
        String[] leader = {""};
        Duration patience = Collections.min(List.of(PATIENCE, session.options.timeout()));
        session.waiter.until(patience, List.of(stack.found().namespace()), () -> {
            Roles roles = stack.roles(stack.now());
            leader[0] = roles.leader().orElse("");
            boolean hasMoved = handover.isOnStop()
                    ? !leader[0].isEmpty() && !leader[0].equals(primary)
                    : leader[0].equals(successor);
            return new Poll(
                    hasMoved,
                    leader[0].isEmpty()
                            ? "no single member is the " + stack.leaderTerm()
                            : leader[0] + " is the " + stack.leaderTerm());
        });
        return leader[0];
    }
}
