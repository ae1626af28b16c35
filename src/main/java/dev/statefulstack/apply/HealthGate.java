package dev.statefulstack.apply;

import dev.statefulstack.manifest.Document;
import dev.statefulstack.manifest.Nodes;
import dev.statefulstack.manifest.Workload;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps a step from taking down a member of a system that has lost one already, unless the step is the repair. */
final class HealthGate {
    /** Long enough for a pod that is just restarting. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final String MAY_REPAIR = "; continuing, because this step may be the repair";

    private final Kube kube;
    private final Waiter waiter;
    private final ProgressLog log;
    private final Options options;

    HealthGate(Kube kube, Waiter waiter, ProgressLog log, Options options) {
        this.kube = kube;
        this.waiter = waiter;
        this.log = log;
        this.options = options;
    }

    void pass(Disruptions.Guard guard) {
        if (guard.isIrreversible()) {
            waiter.untilAll(options.timeout(), guard.sets(), WorkloadStatus::isComplete);
            return;
        }
        List<WorkloadStatus> statuses = waiter.statuses(guard.sets());
        List<WorkloadStatus> unhealthy =
                statuses.stream().filter(status -> !status.isHealthy()).toList();
        if (unhealthy.isEmpty()) {
            return;
        }
        String names = unhealthy.stream().map(String::valueOf).collect(Collectors.joining("; "));
        if (options.isRepair()
                || statuses.stream().allMatch(status -> status.ready() == 0)
                || unhealthy.stream().allMatch(status -> isRepaired(status, guard))) {
            log.line(names + MAY_REPAIR);
            return;
        }
        try {
            Duration patience = options.timeout().compareTo(PATIENCE) < 0 ? options.timeout() : PATIENCE;
            waiter.untilAll(patience, guard.sets(), WorkloadStatus::isHealthy);
        } catch (StoppedException e) {
            // The PVCs have grown in an earlier step, so the wait was the pods' chance to recover before they restart.
            if (unhealthy.stream()
                    .allMatch(status -> next(status, guard)
                            .anyMatch(set -> Repair.raisesStorage(new Workload(status.live()), set)))) {
                log.line(names + MAY_REPAIR);
                return;
            }
            throw StoppedException.failedIn(
                    e.namespaces(),
                    "it would disrupt a system that is unhealthy: " + names
                            + "\n  why: one more unavailable member can cost the quorum, or the last copy of some data"
                            + "\n  fix: make the pods ready first. If this change is what they need, add --repair");
        }
    }

    private boolean isRepaired(WorkloadStatus status, Disruptions.Guard guard) {
        return next(status, guard).anyMatch(set -> Repair.isLikely(status, set, pods(status.live())));
    }

    /** The StatefulSet's new manifest, if the step only restarts its pods. */
    private static Stream<Workload> next(WorkloadStatus status, Disruptions.Guard guard) {
        return guard.rolling().stream()
                .filter(set -> set.name().equals(status.live().name()))
                .map(Workload::new);
    }

    private List<Document> pods(Document set) {
        String selector = Nodes.strings(set.root(), "spec", "selector", "matchLabels").entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(","));
        return kube.get(set.namespace(), "pods", "--selector=" + selector);
    }
}
