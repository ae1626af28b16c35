package dev.statefulstack.internal.generate.monitoring;

import java.util.List;

/** The alerts that several systems have for a limit that follows the memory. */
public final class CapacityAlerts {
    /** For the {@link JmxAgent}. */
    public static final Alert JVM_HEAP = heap("jvm_memory", "pod");

    private CapacityAlerts() {}

    /** The lowest use of ten minutes is what garbage collection has left. */
    public static Alert heap(String prefix, String member) {
        return Alert.warning(
                "HeapNearlyUsed",
                10,
                "min_over_time(" + prefix + "_used_bytes{$own,area=\"heap\"}[10m])\n/ " + prefix
                        + "_max_bytes{$own,area=\"heap\"} > 0.9",
                "More than 90% of the heap of {{ $labels." + member + " }} stays in use.",
                "With a full heap, it rejects requests or exits. Raise .memory(...), and any fixed heap size.");
    }

    /**
     * Returns a query for the pods of a StatefulSet whose processes use more than a share of these bytes.
     *
     * <p>The kubelet's metric has neither the page cache nor shared memory (google/cadvisor container/libcontainer/handler.go). The largest
     * series is that of the whole pod, which also exists where cAdvisor knows no container names.
     */
    public static String memoryAbove(String namespace, String statefulSet, double share, long bytes) {
        return "max by (pod) (container_memory_rss{namespace=\"" + namespace + "\",pod=~\"" + statefulSet
                + "-[0-9]+\"}) > " + share + " * " + bytes;
    }

    /** Returns the alert for a server that does not export its limit; none if that is 0. */
    public static List<Alert> connections(String metric, String setting, long limit) {
        return limit == 0
                ? List.of()
                : List.of(
                        Alert.warning(
                                "ConnectionsNearlyUsed",
                                5,
                                "sum by (pod) (" + metric + "{$own}) > 0.8 * " + limit,
                                "{{ $labels.pod }} uses more than 80% of " + setting + ".",
                                "At the limit, new clients cannot connect. Look for a client that leaks connections, or raise .memory(...)."));
    }
}
