package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Timer;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.ops.live.LiveStack;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Keeps a step from taking down a member of a system that has lost one already, unless the step is the repair. */
public final class HealthGate {
    /** Long enough for a pod that is just restarting. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** One round of health checks can take longer than the patience. */
    private static final int FEWEST_ROUNDS = 3;

    private static final String REPAIR = "If this change is the repair, add --repair";

    private final Kube kube;
    private final Timer timer;
    private final Waiter waiter;
    private final ProgressLog log;
    private final ProcedureFlags options;
    private final ServerHealth servers;
    private final Set<String> starved = new HashSet<>();

    public HealthGate(
            Cluster cluster, Waiter waiter, ProgressLog log, ProcedureFlags options, List<SystemOps> systems) {
        kube = cluster.kube();
        timer = cluster.timer();
        this.waiter = waiter;
        this.log = log;
        this.options = options;
        servers = new ServerHealth(kube, systems);
    }

    /** Returns if the system may be disrupted, and throws {@link StoppedException} otherwise. */
    public void pass(Guard guard) {
        waiter.workOn(guard.sets());
        if (guard.isIrreversible()) {
            waiter.untilAll(options.timeout(), guard.sets(), WorkloadStatus::isComplete);
        }
        List<SetPods> all = SetPods.read(kube, guard);
        if (!awaitPods(guard, all) || guard.scope() == Guard.Scope.STAYING_PODS || options.skipsHealthChecks()) {
            return;
        }
        if (!isSingle(all)) {
            // While a member that leaves is down, the whole cluster cannot be healthy.
            boolean lacksLeaver =
                    guard.scope() == Guard.Scope.STAYING && all.stream().anyMatch(SetPods::lacksLeaver);
            awaitServers(lacksLeaver ? guard.narrowed(Guard.Scope.MEMBERS) : guard, all);
        }
    }

    /** Like {@link #pass}, for the deletion of one pod. Deleting an unavailable one costs nothing. */
    public void pass(Guard guard, String pod) {
        if (!isUnavailable(guard, pod)) {
            pass(guard);
        }
    }

    private boolean isUnavailable(Guard guard, String pod) {
        return SetPods.read(kube, guard).stream()
                .anyMatch(members -> members.unavailable().contains(pod));
    }

    /** Waits until a system that was disrupted is healthy again. After a repair, it may stay unhealthy for other reasons. */
    public void awaitRecovery(Guard guard) {
        if (options.isRepair()) {
            return;
        }
        List<String> namespaces =
                guard.sets().stream().map(Document::namespace).distinct().toList();
        LagProgress lag = new LagProgress();
        waiter.until(options.timeout(), namespaces, () -> {
            List<SetPods> all = SetPods.read(kube, guard);
            if (!unhealthy(all).isEmpty()) {
                return Waiter.Poll.pending(text(unhealthy(all)));
            }
            if (options.skipsHealthChecks() || isSingle(all)) {
                return Waiter.Poll.DONE;
            }
            ServerHealth.HealthReport report = servers.ask(all, guard.scope());
            return new Waiter.Poll(report.isHealthy(), lag.status(report));
        });
    }

    /** A single server has no quorum or replica to lose. */
    private static boolean isSingle(List<SetPods> all) {
        return all.stream().mapToInt(members -> members.set().replicas()).sum() <= 1;
    }

    private Duration patience(Guard guard) {
        return guard.isIrreversible() || guard.isPatient() || options.timeout().compareTo(PATIENCE) < 0
                ? options.timeout()
                : PATIENCE;
    }

    /** Returns false if the pods are not all ready, and the step may run nevertheless. */
    private boolean awaitPods(Guard guard, List<SetPods> all) {
        List<SetPods> unhealthy = unhealthy(all);
        if (unhealthy.isEmpty()) {
            return true;
        }
        if (continues(text(unhealthy), excuse(guard, all, unhealthy))) {
            noteShortage(guard, all);
            return false;
        }
        try {
            waiter.until(patience(guard), namespaces(all), () -> {
                List<SetPods> still = unhealthy(SetPods.read(kube, guard));
                return new Waiter.Poll(still.isEmpty(), text(still));
            });
            return true;
        } catch (StoppedException e) {
            // The PVCs have grown in an earlier step, so the wait was the pods' chance to recover before they restart.
            if (continues(text(unhealthy), forEach(guard, unhealthy, repair -> fullVolume(repair, all)))) {
                noteShortage(guard, all);
                return false;
            }
            throw blocked(all, text(unhealthy), "make the pods ready first. " + REPAIR);
        }
    }

    /** Returns why a step may run although these pods are unavailable; empty if it may not. */
    private String excuse(Guard guard, List<SetPods> all, List<SetPods> unhealthy) {
        if (options.isRepair()) {
            return "of --repair";
        }
        List<SetPods> disrupted = all.stream()
                .filter(members -> guard.rolling().isEmpty() || next(guard, members) != null)
                .toList();
        if (disrupted.stream().allMatch(members -> members.ready() == 0)) {
            return "it disrupts no ready pod";
        }
        SetPods first = unhealthy.getFirst();
        // A rollout begins at the highest ordinal, and reaches the ready pods only if the new template works.
        if (!guard.rolling().isEmpty()
                && unhealthy.size() == 1
                && disrupted.equals(unhealthy)
                && first.unavailable()
                        .equals(first.names().subList(0, first.unavailable().size()))) {
            return "it replaces the unready pods first";
        }
        return forEach(guard, unhealthy, RepairEvidence::evidence);
    }

    /** Returns the evidence for one StatefulSet if there is some for each; otherwise an empty string. */
    private static String forEach(Guard guard, List<SetPods> sets, Function<RepairEvidence, String> search) {
        String evidence = "";
        for (SetPods members : sets) {
            Workload next = next(guard, members);
            evidence = next == null ? "" : search.apply(new RepairEvidence(members, next));
            if (evidence.isEmpty()) {
                break;
            }
        }
        return evidence;
    }

    private String fullVolume(RepairEvidence repair, List<SetPods> all) {
        return repair.evidenceOfFullVolume(() -> !options.skipsHealthChecks()
                && servers.ask(all, Guard.Scope.ALL).hasFullVolume());
    }

    /** A ready pod may still be outside the quorum, or not replicate. */
    private void awaitServers(Guard guard, List<SetPods> all) {
        Duration start = timer.now();
        ServerHealth.HealthReport report = servers.ask(all, guard.scope());
        if (report.unchecked() > 0) {
            log.line("warning: " + Counts.of(report.unchecked(), "health check")
                    + " cannot run, so ready pods count instead");
        }
        if (report.isHealthy()) {
            checkRoom(guard, all, report);
            return;
        }
        if (continues(report.problem(), excuse(guard, all, report))) {
            noteShortage(guard, all);
            return;
        }
        LagProgress lag = new LagProgress();
        for (int round = 1; !report.isHealthy(); round++) {
            log.status(lag.status(report));
            if (lag.hasShrunk()) {
                start = timer.now();
            }
            if (report.isForbidden() || (round >= FEWEST_ROUNDS && timer.hasPassed(patience(guard), start))) {
                throw report.isAnswered()
                        ? blocked(all, report.problem(), "restore the members' replication first. " + REPAIR)
                        : unanswered(all, report);
            }
            timer.sleep(Waiter.POLL);
            report = servers.ask(all, guard.scope());
        }
        checkRoom(guard, all, report);
    }

    /** A restarted replica needs a resync. A procedure that has begun continues, because stopping it frees no memory. */
    private void checkRoom(Guard guard, List<SetPods> all, ServerHealth.HealthReport report) {
        if (guard.isPatient() || guard.isIrreversible()) {
            return;
        }
        report.crowded().forEach((pod, usage) -> {
            String symptom = "pod/" + pod + " has little room for a resync: " + usage.text();
            boolean getsMore = guard.sets().stream()
                    .map(Workload::new)
                    .anyMatch(set -> set.pods().contains(pod) && Server.of(set).memoryLimit() > usage.limit());
            if (!continues(
                    symptom, getsMore ? "it raises the memory limit" : options.isRepair() ? "of --repair" : "")) {
                throw StoppedException.failedIn(
                        namespaces(all),
                        symptom + "\n  why: the primary forks for each restarted replica, and can be OOM-killed"
                                + "\n  fix: apply a larger " + usage.option()
                                + ". To continue anyway, wait for a time with few writes, and add --repair");
            }
        });
    }

    private String excuse(Guard guard, List<SetPods> all, ServerHealth.HealthReport report) {
        if (options.isRepair()) {
            return "of --repair";
        }
        return all.stream()
                .map(members -> forEach(
                        guard,
                        List.of(members),
                        repair -> repair.evidence().isEmpty()
                                ? repair.evidenceOfFullVolume(report::hasFullVolume)
                                : repair.evidence()))
                .filter(evidence -> !evidence.isEmpty())
                .findFirst()
                .orElse("");
    }

    private void noteShortage(Guard guard, List<SetPods> all) {
        for (SetPods members : all) {
            if (!forEach(guard, List.of(members), repair -> repair.evidenceOfMemory() + fullVolume(repair, all))
                    .isEmpty()) {
                starved.add(members.set().document().stackId());
            }
        }
    }

    /** Whether the gate has let a change pass because it adds the memory or space that a stack lacks. Its servers may recover only when all have it. */
    public boolean isRelieving(LiveStack stack) {
        return stack.sets().stream()
                .anyMatch(set -> starved.contains(set.document().stackId()));
    }

    private boolean continues(String symptom, String excuse) {
        if (!excuse.isEmpty()) {
            log.line(symptom + "; continuing, because " + excuse);
        }
        return !excuse.isEmpty();
    }

    private static StoppedException blocked(List<SetPods> all, String symptom, String fix) {
        return StoppedException.failedIn(
                namespaces(all),
                "it would disrupt a system that is unhealthy: " + symptom
                        + "\n  why: one more unavailable member can cost the quorum, or the last copy of some data"
                        + "\n  fix: " + fix);
    }

    /** Returns the failure for servers that do not answer. */
    public static StoppedException unanswered(List<SetPods> all, ServerHealth.HealthReport report) {
        return StoppedException.failedIn(
                report.isForbidden() ? List.of() : namespaces(all),
                "it would disrupt a system whose health is unknown: " + report.problem()
                        + "\n  why: a ready pod may be outside the quorum, or lack recent data"
                        + "\n  fix: "
                        + (report.isForbidden()
                                ? "get the permission create on pods/exec"
                                : "find out why the server does not answer")
                        + ". To rely on ready pods alone, add --skip-health-checks");
    }

    /** Returns the StatefulSet's new manifest if the step only restarts its pods, and otherwise null. */
    private static @Nullable Workload next(Guard guard, SetPods members) {
        return guard.rolling().stream()
                .filter(set -> set.name().equals(members.set().name()))
                .map(Workload::new)
                .findFirst()
                .orElse(null);
    }

    private static List<SetPods> unhealthy(List<SetPods> all) {
        return all.stream().filter(members -> !members.isHealthy()).toList();
    }

    private static String text(List<SetPods> sets) {
        return sets.stream().map(String::valueOf).collect(Collectors.joining("; "));
    }

    private static List<String> namespaces(List<SetPods> all) {
        return all.stream().map(members -> members.set().namespace()).distinct().toList();
    }
}
