package dev.statefulstack.internal.ops.replace;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Claims;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Timer;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.CopiedBytes;
import dev.statefulstack.internal.ops.engine.Guard;
import dev.statefulstack.internal.ops.engine.MemberVolumes;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.engine.SessionConsole;
import dev.statefulstack.internal.ops.engine.SetPods;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.ops.health.Role;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.ops.live.Roles;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Quantities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** The evidence that a member can lose its volumes, and later that it has its data again. No flag skips it. */
record ReplacementChecks(ClusterSession session, RunningStack stack, String pod) {
    /** Elasticsearch allocates no shard to a node above 85 percent, and the other servers need room for logs and compactions. */
    private static final int FULLEST_PERCENT = 80;

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int SHOWN = 20;

    StackOps system() {
        return Objects.requireNonNull(stack.found().ops());
    }

    Console console() {
        return new SessionConsole(session, stack.name(), Section.REPLACE);
    }

    LiveStack.Member member(LiveStack now) {
        return now.member(pod).orElseThrow(() -> StoppedException.failed(pod + " is no longer a member of " + now));
    }

    /** Reads the stack. */
    ReplacementSteps.ReplacementContext context() {
        LiveStack now = stack.now();
        List<ReplacementSteps.MemberPod> others = now.members().stream()
                .filter(other -> !other.name().equals(pod))
                .sorted(Comparator.comparing((LiveStack.Member other) -> !system().servesClients(other.set()))
                        .thenComparing(other -> !other.isReady()))
                .map(other -> new ReplacementSteps.MemberPod(other.set(), other.name()))
                .toList();
        return new ReplacementSteps.ReplacementContext(
                console(),
                new ReplacementSteps.MemberPod(member(now).set(), pod),
                member(now).isReady(),
                others);
    }

    /** Throws unless the new volumes can be created, and have room for the data. For a member that is down, a peer is measured. */
    void checkRoom(MemberVolumes volumes) {
        ReplacementSteps.ReplacementContext context = context();
        for (Document claim : volumes.claims()) {
            MapNode template = volumes.template(claim);
            long size = bytes(template);
            if (!volumes.differs(claim) || size >= bytes(claim.root())) {
                continue;
            }
            ReplacementSteps.ReplacementContext measured = context.isUp() ? context : ofPeer(context);
            long used = Nodes.maps(Server.of(measured.member().set()).container(), "volumeMounts").stream()
                    .filter(mount -> Nodes.text(mount, "name").equals(Nodes.text(template, "metadata", "name")))
                    .mapToLong(mount -> system().replacementSteps().usedBytes(measured, Nodes.text(mount, "mountPath")))
                    .sum();
            if (used > size / 100 * FULLEST_PERCENT) {
                throw console()
                        .failure(
                                claim.name() + " needs " + (used >> 20) + " MiB, which is more than " + FULLEST_PERCENT
                                        + "% of " + Claims.size(template),
                                "request at least " + (((used * 100 / FULLEST_PERCENT) >> 30) + 1)
                                        + "Gi in .storage, such as its present " + Claims.size(claim.root())
                                        + ", and run statefulstack apply" + (context.isUp() ? "" : " --repair"));
            }
        }
    }

    /** Returns the context of a ready member, of the same StatefulSet if it has one. */
    private ReplacementSteps.ReplacementContext ofPeer(ReplacementSteps.ReplacementContext context) {
        LiveStack.Member peer = stack.now().members().stream()
                .filter(LiveStack.Member::isReady)
                .max(Comparator.comparing(
                        each -> each.set().name().equals(context.member().set().name())))
                .orElseThrow(() -> console()
                        .failure(
                                "no member is ready, so the size of the data is unknown",
                                "make the other members healthy first"));
        return new ReplacementChecks(session, stack, peer.name()).context();
    }

    private static long bytes(MapNode claim) {
        return Objects.requireNonNull(Quantities.parse(Claims.size(claim))).longValue();
    }

    /** Throws unless the others are healthy within a minute. A ready member must be healthy too, except in a repair. */
    void checkHealth() {
        Timer timer = session.cluster.timer();
        Duration start = timer.now();
        for (int round = 1; ; round++) {
            boolean isWhole = member(stack.now()).isReady() && !session.options.isRepair();
            String problem = isWhole ? problem("", Guard.Scope.ALL) : problem(pod, Guard.Scope.MEMBERS);
            if (problem.isEmpty()) {
                return;
            }
            session.log.status(problem);
            if (round > 2 && timer.hasPassed(PATIENCE, start)) {
                throw StoppedException.failedIn(
                        List.of(stack.found().namespace()),
                        pod + " cannot be rebuilt from a system that is not known to be healthy: " + problem
                                + "\n  fix: make the other members healthy first"
                                + (isWhole ? ". If only " + pod + " is at fault, add --repair" : "")
                                + rollback(other -> !other.equals(pod), "first"));
            }
            timer.sleep(Waiter.POLL);
        }
    }

    /** Empty if all members but the ignored one are healthy. */
    private String problem(String ignored, Guard.Scope scope) {
        List<SetPods> all = SetPods.read(session.kube, stack.guard()).stream()
                .map(each -> each.without(ignored))
                .toList();
        return all.stream()
                .filter(each -> !each.isHealthy())
                .map(String::valueOf)
                .findFirst()
                .orElseGet(() -> session.servers.ask(all, scope).problem());
    }

    /**
     * Throws if the member has data that no other has, unless it is down and the user accepts the loss. Returns whether there is any.
     *
     * @param isInMove whether a volume move has begun, which any other change would have to wait for
     */
    boolean checkCopies(boolean isInMove) {
        ReplacementSteps.ReplacementContext context = context();
        Set<String> sole = new TreeSet<>(system().replacementSteps().unreplicated(context));
        if (sole.isEmpty()) {
            return false;
        }
        String names = Counts.first(SHOWN, sole);
        if (context.isUp()) {
            throw console()
                    .failure(
                            pod + " has data that no other member has: " + names,
                            (isInMove ? "apply the former manifests, and then" : "first")
                                    + " give each more replicas, in a change of its own, or remove what nobody needs");
        }
        if (!session.options.acceptedRisks().contains(ReplacementSteps.DATA_LOST)) {
            throw console()
                    .failure(
                            pod + " is down, and no other member has all of " + names,
                            "bring it back if you can. If its disk is lost, that data is gone: add --accept-risk "
                                    + ReplacementSteps.DATA_LOST);
        }
        session.log.line("warning: data is lost in " + names);
        return true;
    }

    /** Returns the roles when a single member leads, and it passes the test. */
    Roles awaitLeader(Predicate<String> test) {
        List<Roles> answers = new ArrayList<>();
        console().await(() -> {
            answers.addFirst(stack.roles(stack.now()));
            return answers.getFirst().leader().filter(test).isPresent() ? "" : "waiting for a " + stack.leaderTerm();
        });
        return answers.getFirst();
    }

    /** Waits until these members have a role, and all that the leader has now. */
    void awaitLog(List<String> pods) {
        if (stack.leaderTerm().isEmpty()) {
            return;
        }
        Roles first = awaitLeader(leader -> true);
        long end = first.leader().flatMap(first::role).orElseThrow().position();
        if (!behind(first, pods, end).isEmpty()) {
            console().await(() -> behind(stack.roles(stack.now()), pods, end));
        }
    }

    private String behind(Roles roles, List<String> pods, long end) {
        for (String each : pods) {
            Role role = roles.role(each).orElse(null);
            if (role == null || (end != Role.UNKNOWN && role.position() == Role.UNKNOWN)) {
                return each + " does not follow the " + stack.leaderTerm() + " yet";
            }
            long lag = end == Role.UNKNOWN ? 0 : system().lag(end, role.position());
            if (lag > 0) {
                return each + " is " + lag + " " + system().lagUnit() + " behind";
            }
        }
        return "";
    }

    /** Waits until the new member has caught up. A system that has lost data, or the ignored member, may stay degraded as a whole. */
    void awaitCaughtUp(boolean hasLostData, String ignored, Collection<String> retained) {
        try {
            awaitCaughtUp(hasLostData, ignored);
        } catch (StoppedException stuck) {
            String advice = hasLostData
                    ? ""
                    : new MemberVolumes(session, member(stack.found()).set(), pod).adviceIfPending(retained);
            if (advice.isEmpty()) {
                // A new pod gets the newest template, even in a held rollout. Without --repair, apply would wait for
                // that pod first.
                advice = rollback(pod::equals, "with statefulstack apply --repair");
            }
            throw advice.isEmpty() || !problem(pod, Guard.Scope.MEMBERS).isEmpty()
                    ? stuck
                    : StoppedException.failedIn(stuck.namespaces(), stuck.getMessage() + advice);
        }
    }

    /** Returns the rollback advice if one of these members fails in a rollout that can be abandoned; otherwise an empty string. */
    private String rollback(Predicate<String> members, String how) {
        return stack.now().members().stream()
                .filter(member -> members.test(member.name()))
                .flatMap(member -> member.rolloutFailure().stream())
                .findFirst()
                .filter(failure -> !session.records.of(stack.name()).isCommitted())
                .map(failure -> "\n  rollback: " + failure + " If that is the cause, apply the former manifests " + how)
                .orElse("");
    }

    private void awaitReady() {
        Duration start = session.cluster.timer().now();
        AtomicBoolean hasWoken = new AtomicBoolean();
        console().await(() -> {
            LiveStack.Member member = member(stack.now());
            if (member.pod() == null
                    && session.cluster.timer().hasPassed(Duration.ofSeconds(20), start)
                    && !hasWoken.getAndSet(true)) {
                new MemberVolumes(session, member.set(), pod).wakeController();
            }
            return member.isReady() ? "" : pod + ": " + member.state();
        });
    }

    private void awaitCaughtUp(boolean hasLostData, String ignored) {
        session.waiter.measuring(
                CopiedBytes.of(session.kube, member(stack.found()).set(), pod), () -> {
                    awaitReady();
                    stack.awaitAvailable(session);
                    awaitLog(List.of(pod));
                    system().replacementSteps().awaitData(context());
                });
        // The status omits the problem: a lag differs in each answer, and would count as progress.
        console()
                .await(() -> problem(ignored, hasLostData || !ignored.isEmpty() ? Guard.Scope.MEMBERS : Guard.Scope.ALL)
                                .isEmpty()
                        ? ""
                        : "the health checks do not pass yet");
    }
}
