package dev.statefulstack.internal.ops.rollout;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Timer;
import dev.statefulstack.internal.ops.cluster.Waiter.Poll;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.CopiedBytes;
import dev.statefulstack.internal.ops.engine.Guard;
import dev.statefulstack.internal.ops.engine.HealthGate;
import dev.statefulstack.internal.ops.engine.LagProgress;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.engine.ServerHealth;
import dev.statefulstack.internal.ops.engine.SetPods;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStack.Member;
import dev.statefulstack.internal.ops.live.Roles;
import dev.statefulstack.internal.ops.switchover.LeaderTransfer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * Replaces the old pods of one stack. Each round reads the cluster, and takes the first of these steps that applies:
 *
 * <ol>
 *   <li>It stops if a new pod keeps failing.
 *   <li>It replaces an old pod that is not ready.
 *   <li>It waits until all pods are ready, and the servers are healthy.
 *   <li>It evicts the old follower with the highest ordinal.
 *   <li>It moves the leader, which is then a follower. Without a command for that, it evicts the leader.
 * </ol>
 *
 * <p>The cluster shows which pods are old, so any run can continue another. Rounds do not wait, so several stacks roll at the same time.
 */
public final class Roller {
    /** The pods to replace. */
    @FunctionalInterface
    public interface OldPods {
        boolean has(Member member);

        /** Whether the rollout is about the member's StatefulSet. Others may get their turn later. */
        default boolean covers(Member member) {
            return true;
        }

        /** Gets each state of the stack, and may throw to stop the rollout. */
        default void observe(LiveStack now) {}
    }

    /** How long servers that lack memory or space get to recover, before the next of them gets more. */
    private static final Duration RELIEF = Duration.ofMinutes(1);

    /**
     * How long a ready pod must be the only suspect, before it is replaced for that. One missed answer is no evidence, and after a
     * StatefulSet was created again, all its old pods look like those of an abandoned rollout.
     */
    private static final Duration BLAME = Duration.ofSeconds(30);

    private final ClusterSession session;
    private final Evictions evictions;
    private final RunningStack stack;
    private final Guard.Scope scope;
    private final OldPods old;
    private final UnreadyMembers unready;
    private final PodFailures failures = new PodFailures();
    private LagProgress lag = new LagProgress();
    private Duration nextQuestion = Duration.ZERO;
    private String trouble = "";
    private boolean mayHandOver = true;

    /** Whether the change adds what the servers lack, and they have not been healthy since. */
    private boolean isRelieving;

    /** @param scope what the health checks can tell while old and new pods run together */
    public Roller(ClusterSession session, Evictions evictions, RunningStack stack, Guard.Scope scope, OldPods old) {
        this.session = session;
        this.evictions = evictions;
        this.stack = stack;
        this.scope = scope;
        this.old = old;
        unready = new UnreadyMembers(session, old);
        isRelieving = session.gate.isRelieving(stack.found());
    }

    /** Returns when the stacks have no old pod, and are healthy again. Otherwise it throws {@link StoppedException}. */
    public static void run(ClusterSession session, List<Roller> rollers) {
        List<Roller> running = new ArrayList<>(rollers);
        List<String> namespaces =
                sets(rollers).stream().map(Document::namespace).distinct().toList();
        session.waiter.measuring(
                CopiedBytes.ofUnready(session.kube, sets(rollers)),
                () -> session.waiter.until(session.options.timeout(), namespaces, () -> rounds(session, running)));
    }

    /** Gives each roller one round, and removes those that have finished. */
    private static Poll rounds(ClusterSession session, List<Roller> running) {
        StringJoiner status = new StringJoiner("; ");
        for (Roller roller : List.copyOf(running)) {
            session.waiter.workOn(sets(List.of(roller)));
            Poll poll = roller.round();
            if (poll.isDone()) {
                running.remove(roller);
            } else {
                status.add(poll.status());
            }
        }
        session.waiter.workOn(sets(running));
        return new Poll(running.isEmpty(), status.toString());
    }

    private static List<Document> sets(List<Roller> rollers) {
        return rollers.stream()
                .flatMap(each -> each.stack.guard().sets().stream())
                .toList();
    }

    /** Returns the line for a StatefulSet that is left to its controller. */
    public static String warning(Document set, String reason) {
        return "warning: Kubernetes replaces the pods of " + WorkloadStatus.resource(set)
                + " without health checks between them, because " + reason;
    }

    private Poll round() {
        LiveStack now = stack.now();
        if (!now.sets().stream().allMatch(set -> set.document().isObserved())) {
            return Poll.pending(now.name() + ": waiting for the StatefulSet controller");
        }
        old.observe(now);
        failures.newRestarts(now).forEach(session.log::line);
        unready.update(now);
        List<Member> left = new ArrayList<>(now.members().reversed());
        left.removeIf(member -> !old.has(member));
        left.sort(Comparator.comparing(member -> !member.isOfAbandonedRollout()));
        String status = unready.replaceable().map(this::replace).orElseGet(() -> advance(now, left));
        return new Poll(status.isEmpty(), now.name() + ", " + Counts.of(left.size(), "old pod") + ": " + status);
    }

    /** Returns what the rollout waits for; empty at its end. */
    private String advance(LiveStack now, List<Member> left) {
        if (left.isEmpty() && unready.areLeftToOthers()) {
            return "";
        }
        String pods = unready.status();
        if (!pods.isEmpty()) {
            return pods;
        }
        if (now.sets().stream().anyMatch(set -> new WorkloadStatus(set.document()).surplus() > 0)) {
            return "removed members are terminating";
        }
        Poll availability = RunningStack.availability(now);
        if (!availability.isDone() && !left.isEmpty()) {
            return availability.status();
        }
        if (!asksServers(now)) {
            return replaceFollower(now, left);
        }
        Timer timer = session.cluster.timer();
        Duration start = timer.now();
        if (!trouble.isEmpty() && start.compareTo(nextQuestion) < 0) {
            return trouble;
        }
        ServerHealth.HealthReport report = session.servers.ask(SetPods.of(now), scope);
        if (report.isForbidden()) {
            throw HealthGate.unanswered(SetPods.of(now), report);
        }
        isRelieving &= !report.isHealthy();
        List<Member> spare = left.stream()
                .filter(member -> !report.soleCopies().contains(member.name()))
                .toList();
        if (report.isHealthy() || (!report.soleCopies().isEmpty() && spare.isEmpty() == left.isEmpty())) {
            return replaceFollower(now, spare);
        }
        // Checks that start a JVM in each pod get at most half of the time, because they slow the catch-up.
        nextQuestion = timer.now().plus(timer.now().minus(start));
        trouble = lag.status(report);
        if (isRelieving && report.soleCopies().isEmpty() && unready.hasLasted(left.size() + trouble, RELIEF)) {
            return replaceFollower(now, left);
        }
        return culprit(left, report)
                .filter(member -> unready.hasLasted(left.size() + " blamed " + member.uid(), BLAME))
                .map(member -> replaceIfUnchanged(now, member))
                .orElse(trouble);
    }

    private boolean asksServers(LiveStack now) {
        return now.members().size() > 1
                && scope != Guard.Scope.STAYING_PODS
                && !session.options.skipsHealthChecks()
                && !session.options.isRepair();
    }

    /** Returns a pod with an abandoned template if the servers blame it, and no other. A rollback must be able to replace it. */
    private static Optional<Member> culprit(List<Member> left, ServerHealth.HealthReport report) {
        List<String> pods = report.suspects().stream()
                .filter(pod -> !pod.equals(Fact.CLUSTER))
                .toList();
        return left.stream()
                .filter(member -> member.isOfAbandonedRollout() && pods.equals(List.of(member.name())))
                .findFirst();
    }

    private String replaceFollower(LiveStack now, List<Member> left) {
        if (left.isEmpty()) {
            return "";
        }
        Optional<LeaderTransfer> transfer = LeaderTransfer.of(new RunningStack(session.kube, now));
        if (stack.leaderTerm().isEmpty() || now.members().size() == 1 || (left.size() == 1 && transfer.isEmpty())) {
            return replaceIfUnchanged(now, left.getFirst());
        }
        Roles roles = stack.roles(now);
        String leader = roles.leader().orElse("");
        if (leader.isEmpty() && needsAnswers(now)) {
            return "the " + stack.leaderTerm() + " is unknown";
        }
        Optional<Member> follower =
                left.stream().filter(member -> !member.name().equals(leader)).findFirst();
        if (follower.isPresent() || transfer.isEmpty()) {
            return replaceIfUnchanged(now, follower.orElse(left.getFirst()));
        }
        Optional<String> successor = transfer.get().successor(now, roles, "");
        String obstacles = LeaderTransfer.obstacles(now, roles);
        if (successor.isEmpty() && !obstacles.isEmpty() && !session.options.isRepair()) {
            return leader + " has no successor" + obstacles;
        }
        if (successor.isEmpty() || transfer.get().isOnStop() || !mayHandOver || scope == Guard.Scope.STAYING_PODS) {
            return replaceIfUnchanged(now, left.getFirst());
        }
        handOver(transfer.get(), now, leader, successor.get());
        return "checking the members after the switchover";
    }

    /** Whether an unknown leader or a failed switchover stops the rollout. While credentials change, old pods may be unable to log in. */
    private boolean needsAnswers(LiveStack now) {
        return asksServers(now) && scope != Guard.Scope.ROTATING && !isRelieving;
    }

    private void handOver(LeaderTransfer transfer, LiveStack now, String leader, String successor) {
        session.log.line("switching over from " + leader + " to " + successor);
        try {
            transfer.move(session, leader, successor);
        } catch (StoppedException e) {
            if (needsAnswers(now)) {
                throw e;
            }
            mayHandOver = false;
            ("warning: the switchover has failed, so " + leader + " hands over when it stops: " + e.getMessage())
                    .lines()
                    .forEach(session.log::line);
        }
    }

    /** The servers' answers may have taken a minute, and hold only for the pods that gave them. */
    private String replaceIfUnchanged(LiveStack asked, Member member) {
        return states(stack.now()).equals(states(asked))
                ? replace(member)
                : "a pod has changed during the health checks";
    }

    private static List<List<Object>> states(LiveStack stack) {
        return stack.members().stream()
                .map(member -> List.<Object>of(
                        member.uid(),
                        member.isReady(),
                        member.restarts(),
                        Nodes.text(member.set().document().root(), "status", "updateRevision")))
                .toList();
    }

    private String replace(Member member) {
        if (!evictions.remove(member)) {
            return "the PodDisruptionBudget of " + member.name() + " allows no eviction now";
        }
        lag = new LagProgress();
        return "replacing " + member.name();
    }
}
