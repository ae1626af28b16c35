package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.internal.generate.monitoring.Alert;
import dev.statefulstack.internal.generate.monitoring.CapacityAlerts;
import dev.statefulstack.internal.generate.monitoring.JmxAgent;
import dev.statefulstack.internal.generate.monitoring.Panel;
import dev.statefulstack.internal.generate.monitoring.Panel.Unit;
import dev.statefulstack.internal.generate.monitoring.Signals;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.List;

/** Alerts and panels, with the names of templates/cassandra/metrics.yaml. Source: Cassandra documentation, Operating: Monitoring. */
public final class CassandraSignals {
    private static final List<Alert> ALERTS = List.of(
            CapacityAlerts.JVM_HEAP,
            Alert.warning(
                            "NodesDown",
                            5,
                            "max(cassandra_failuredetector_downendpointcount{$own}) > 0",
                            "Cassandra nodes that gossip reports as down: {{ $value }}.",
                            "After three hours, hints are no longer stored for them, and they need a repair. With one more node down,"
                                    + " QUORUM fails.")
                    .exceptInUpdates(),
            Alert.critical(
                    "RequestsFail",
                    10,
                    "sum(rate(cassandra_clientrequest_errors_total{$own}[5m]))\n> 0.05 * "
                            + "sum(rate(cassandra_clientrequest_total{$own}[5m]))",
                    "More than 5% of reads and writes fail or time out.",
                    "Clients get errors. Replicas are down or overloaded."),
            Alert.warning(
                            "RepairsFail",
                            1,
                            "sum by (pod) (increase(cassandra_storage_repairexceptions_total{$own}[10m])) > 0\nor "
                                    + "sum by (pod) (cassandra_autorepair_failedtokenrangescount{$own}) > 0",
                            "A repair of {{ $labels.pod }} has failed.",
                            "Deleted rows reappear if no repair succeeds within gc_grace_seconds. The pod's log has "
                                    + "the cause.")
                    .exceptInUpdates());

    private static final List<Panel> PANELS = List.of(
            Panel.by("request", "Requests", Unit.PER_SECOND, Panel.rate("cassandra_clientrequest_total{$own}")),
            Panel.by(
                    "error",
                    "Failed requests",
                    Unit.PER_SECOND,
                    Panel.rate("cassandra_clientrequest_errors_total{$own}")),
            Panel.ofPods(
                    "Time of a read, 99th percentile",
                    Unit.SECONDS,
                    "cassandra_clientrequest_latency_seconds{$own,request=\"Read\",quantile=\"0.99\"}"),
            Panel.ofPods(
                    "Time of a write, 99th percentile",
                    Unit.SECONDS,
                    "cassandra_clientrequest_latency_seconds{$own,request=\"Write\",quantile=\"0.99\"}"),
            Panel.ofPods("Nodes seen as down", Unit.NUMBER, "cassandra_failuredetector_downendpointcount{$own}"),
            Panel.ofPods("Pending compactions", Unit.NUMBER, "cassandra_compaction_pendingtasks{$own}"),
            Panel.ofPods("Pending tasks of thread pools", Unit.NUMBER, "cassandra_threadpools_pendingtasks{$own}"),
            Panel.ofPods(
                    "Dropped messages", Unit.PER_SECOND, Panel.rate("cassandra_droppedmessage_dropped_total{$own}")),
            Panel.ofPods("Hints written", Unit.PER_SECOND, Panel.rate("cassandra_storage_totalhints_total{$own}")),
            JmxAgent.HEAP);

    private CassandraSignals() {}

    public static Signals of(Settings settings) {
        return new Signals("Cassandra", ALERTS, PANELS)
                .with(CapacityAlerts.connections(
                        "cassandra_client_connectednativeclients",
                        CassandraSizing.CONNECTIONS,
                        new CassandraSizing(settings).connections()));
    }
}
