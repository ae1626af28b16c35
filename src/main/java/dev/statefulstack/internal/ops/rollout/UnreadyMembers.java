package dev.statefulstack.internal.ops.rollout;

import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Timer;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStack.Member;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Decides what a rollout does about members that are not ready: replace one, wait for them, or stop. */
final class UnreadyMembers {
    /** A server may crash a few times before its peers know its new address. */
    private static final Duration FAILING = Duration.ofMinutes(2);

    /** A template whose server has run for this long does not fail at its start. */
    private static final Duration RUNNING = Duration.ofSeconds(30);

    private final ClusterSession session;
    private final Roller.OldPods old;
    private final Map<String, Duration> firstSeen = new HashMap<>();

    /** The first UID of each member that has not been ready since the run began, by name. */
    private final Map<String, String> down = new HashMap<>();

    private boolean hasLooked;
    private List<Member> unready = List.of();

    UnreadyMembers(ClusterSession session, Roller.OldPods old) {
        this.session = session;
        this.old = old;
    }

    /** Takes the present state, and throws if a new pod keeps failing. */
    void update(LiveStack now) {
        unready = now.members().stream().filter(member -> !member.isReady()).toList();
        if (!hasLooked) {
            unready.forEach(member -> down.put(member.name(), member.uid()));
            hasLooked = true;
        }
        down.keySet().retainAll(unready.stream().map(Member::name).toList());
        for (Member member : unready) {
            if (!old.has(member) && !awaitsItsTurn(member) && !isExcused(member) && keepsFailing(member)) {
                throw StoppedException.failedIn(List.of(now.namespace()), PodFailures.cause(member));
            }
        }
    }

    /**
     * Returns an old pod whose replacement costs nothing. One that has become unready during the run gets time to recover, unless it keeps
     * crashing. The lowest ordinal is first, because {@code OrderedReady} creates no pod above an unready one.
     */
    Optional<Member> replaceable() {
        return unready.stream()
                .filter(member -> member.exists() && old.has(member))
                .filter(member -> down.containsKey(member.name()) || keepsFailing(member))
                .filter(member -> member.isOfAbandonedRollout()
                        || unready.stream()
                                .allMatch(other -> allows(other, member) || isGivenUp(other) || awaitsItsTurn(other)))
                .findFirst();
    }

    /** Whether the template may reach the next pod beside this unready one. */
    private boolean allows(Member other, Member next) {
        boolean isUntouched = other.uid().equals(down.get(other.name()));
        if (!other.exists()) {
            return isUntouched && other.pod() == null && !other.set().isParallel();
        }
        // Members that were down together may need each other. A new pod of an earlier run may as well be the cause.
        boolean mayNeedNext =
                down.containsKey(other.name()) && (!isUntouched || fails(next) || session.options.isRepair());
        return old.has(other)
                || (mayNeedNext
                        && other.isRunning()
                        && !fails(other)
                        && hasLasted("running " + other.uid() + other.restarts(), RUNNING));
    }

    /** Returns what the rollout waits for; empty if it may replace a ready pod. */
    String status() {
        return unready.stream()
                .filter(member -> !isGivenUp(member))
                .map(member -> fails(member) ? PodFailures.cause(member) : member.name() + " is " + state(member))
                .collect(Collectors.joining(", "));
    }

    private static String state(Member member) {
        if (!member.exists() || member.isRunning()) {
            return member.state();
        }
        return PodFailures.isUnschedulable(member) ? "unschedulable" : "starting";
    }

    /** Whether members are unready, and each of them is for a later step to repair. */
    boolean areLeftToOthers() {
        return !unready.isEmpty() && unready.stream().allMatch(this::awaitsItsTurn);
    }

    private boolean awaitsItsTurn(Member member) {
        return !old.covers(member) && down.containsKey(member.name());
    }

    /** With {@code --repair}, the user accepts that a member which was down stays down. */
    private boolean isExcused(Member member) {
        return session.options.isRepair() && down.containsKey(member.name());
    }

    private boolean isGivenUp(Member member) {
        return isExcused(member) && hasLasted("down " + member.name() + member.uid(), FAILING);
    }

    private boolean keepsFailing(Member member) {
        return fails(member) && hasLasted("failing " + member.uid(), FAILING);
    }

    private static boolean fails(Member member) {
        return !PodFailures.cause(member).isEmpty();
    }

    /** Whether this much time has passed since the first question about a state. It is shorter than the timeout, which would end the wait. */
    boolean hasLasted(String state, Duration time) {
        Timer timer = session.cluster.timer();
        return timer.hasPassed(
                Collections.min(List.of(time, session.options.timeout().dividedBy(2))),
                firstSeen.computeIfAbsent(state, first -> timer.now()));
    }
}
