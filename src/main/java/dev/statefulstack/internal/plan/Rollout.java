package dev.statefulstack.internal.plan;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.ArrayList;
import java.util.List;

/**
 * The pods of a StatefulSet that a new template replaces, their order, and the duration of the rollout. Source:
 * pkg/controller/statefulset/stateful_set_control.go updateStatefulSet.
 *
 * @param pods in the order in which they are replaced
 */
public record Rollout(Workload set, List<String> pods, KubernetesVersion version) {
    /** The first version that waits for {@code minReadySeconds} between pods with {@code podManagementPolicy: Parallel}. */
    private static final KubernetesVersion PARALLEL_WAITS = new KubernetesVersion(34);

    private static final int GRACE = 30;

    public static Rollout of(Workload before, Workload after, KubernetesVersion version) {
        return new Rollout(after, pods(before, after), version);
    }

    /** From the highest ordinal down to that of the partition; pods that scaling adds are new already. */
    public static List<String> pods(Workload before, Workload after) {
        int partition =
                Nodes.integer(after.document().root(), 0, "spec", "updateStrategy", "rollingUpdate", "partition");
        int first = Math.max(before.firstOrdinal(), after.firstOrdinal());
        int last = Math.min(before.firstOrdinal() + before.replicas(), after.firstOrdinal() + after.replicas()) - 1;
        List<String> pods = new ArrayList<>();
        for (int ordinal = last;
                pods.size() < Workload.MAX_PODS && ordinal >= Math.max(first, after.firstOrdinal() + partition);
                ordinal--) {
            pods.add(after.name() + "-" + ordinal);
        }
        return pods;
    }

    boolean isOrdered() {
        return !set.isParallel();
    }

    /** One line: {@code restart order kafka-2, kafka-1, kafka-0; takes ...}. */
    public String text() {
        int between = minReady() + firstProbe();
        String waits =
                between == 0 ? "" : (long) between * pods.size() + " s (" + pods.size() + " x " + pause() + ") and ";
        return "restart order " + list() + "; takes startup time plus " + waits + "up to "
                + (long) grace() * pods.size() + " s for shutdown (" + pods.size() + " x " + grace()
                + " s grace period)";
    }

    private String list() {
        return pods.size() <= 6
                ? String.join(", ", pods)
                : String.join(", ", pods.subList(0, 3)) + ", ... " + pods.getLast();
    }

    /** The fixed delay after each pod's containers have started. */
    private String pause() {
        List<String> parts = new ArrayList<>();
        if (minReady() > 0) {
            parts.add(minReady() + " s minReadySeconds");
        }
        if (firstProbe() > 0) {
            parts.add(firstProbe() + " s until the first probe");
        }
        return parts.size() == 1 ? parts.getFirst() : "(" + String.join(" + ", parts) + ")";
    }

    private int minReady() {
        boolean counts = isOrdered() || version.isAtLeast(PARALLEL_WAITS);
        return counts ? Nodes.integer(set.document().root(), 0, "spec", "minReadySeconds") : 0;
    }

    /** No pod is ready before the latest of its first probes. */
    private int firstProbe() {
        int latest = 0;
        for (MapNode container : set.containers()) {
            int startup = Nodes.integer(container, 0, "startupProbe", "initialDelaySeconds");
            int readiness = Nodes.integer(container, 0, "readinessProbe", "initialDelaySeconds");
            latest = Math.max(latest, Math.max(startup, readiness));
        }
        return latest;
    }

    int grace() {
        return Nodes.integer(set.document().root(), GRACE, "spec", "template", "spec", "terminationGracePeriodSeconds");
    }
}
