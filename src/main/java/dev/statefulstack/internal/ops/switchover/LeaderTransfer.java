package dev.statefulstack.internal.ops.switchover;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Waiter.Poll;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.health.Handover;
import dev.statefulstack.internal.ops.health.Role;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.Roles;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Chooses a successor for a stack's primary or leader, and moves the role there. */
public final class LeaderTransfer {
    /** A handover that takes longer has been refused. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final RunningStack stack;
    private final Handover handover;

    private LeaderTransfer(RunningStack stack, Handover handover) {
        this.stack = stack;
        this.handover = handover;
    }

    /** Empty if the system cannot move its leader. */
    public static Optional<LeaderTransfer> of(RunningStack stack) {
        return Optional.ofNullable(stack.handover()).map(handover -> new LeaderTransfer(stack, handover));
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
    public String lackOfSuccessor(LiveStack now) {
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

    List<Action> actions(String primary, String successor) {
        Workload set = stack.found().member(primary).orElseThrow().asStarted();
        return handover.isOnStop()
                ? List.of(Actions.deletePod(set, primary))
                : handover.commands(set, primary, successor);
    }

    public boolean isOnStop() {
        return handover.isOnStop();
    }

    /** Runs the commands, and returns the new leader when the members report it. */
    public String move(ClusterSession session, String primary, String successor) {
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
