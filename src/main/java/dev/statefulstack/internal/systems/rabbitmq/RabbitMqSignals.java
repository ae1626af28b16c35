package dev.statefulstack.internal.systems.rabbitmq;

import dev.statefulstack.internal.generate.monitoring.Alert;
import dev.statefulstack.internal.generate.monitoring.CapacityAlerts;
import dev.statefulstack.internal.generate.monitoring.Panel;
import dev.statefulstack.internal.generate.monitoring.Panel.Unit;
import dev.statefulstack.internal.generate.monitoring.Signals;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.List;

/** Alerts and panels for the server's own metrics. Source: RabbitMQ documentation, Monitoring. */
public final class RabbitMqSignals {
    private static final List<Alert> ALERTS = List.of(
            Alert.critical(
                    "MemoryAlarm",
                    2,
                    "rabbitmq_alarms_memory_used_watermark{$own} == 1",
                    "{{ $labels.pod }} has a memory alarm: it is above its memory high watermark.",
                    "All nodes block their publishers. Let consumers drain the queues, or raise .memory(...)."),
            Alert.warning(
                    "MemoryNearlyUsed",
                    10,
                    "rabbitmq_process_resident_memory_bytes{$own} / rabbitmq_resident_memory_limit_bytes{$own} > 0.9",
                    "{{ $labels.pod }} uses more than 90% of its memory high watermark.",
                    "At the watermark, all nodes block their publishers. Let consumers drain the queues, or raise .memory(...)."),
            Alert.critical(
                    "DiskAlarm",
                    2,
                    "rabbitmq_alarms_free_disk_space_watermark{$own} == 1",
                    "{{ $labels.pod }} has a disk alarm: its free disk space is below the limit.",
                    "All nodes block their publishers. Let consumers drain the queues, or raise .storage(...)."),
            Alert.warning(
                            "NodesApart",
                            5,
                            "rabbitmq_unreachable_cluster_peers_count{$own} > 0",
                            "{{ $labels.pod }} cannot reach {{ $value }} of its cluster peers.",
                            "A quorum queue is unavailable when half of its replicas are down.")
                    .exceptInUpdates());

    private static final List<Panel> PANELS = List.of(
            Panel.ofPods("Messages ready", Unit.NUMBER, "rabbitmq_queue_messages_ready{$own}"),
            Panel.ofPods("Messages not acknowledged", Unit.NUMBER, "rabbitmq_queue_messages_unacked{$own}"),
            Panel.ofPods(
                    "Messages published", Unit.PER_SECOND, Panel.rate("rabbitmq_global_messages_received_total{$own}")),
            Panel.ofPods(
                    "Messages delivered",
                    Unit.PER_SECOND,
                    Panel.rate("rabbitmq_global_messages_delivered_total{$own}")),
            Panel.ofPods(
                    "Messages dropped without a route",
                    Unit.PER_SECOND,
                    Panel.rate("rabbitmq_global_messages_unroutable_dropped_total{$own}")),
            Panel.ofPods("Connections", Unit.NUMBER, "rabbitmq_connections{$own}"),
            Panel.ofPods("Consumers", Unit.NUMBER, "rabbitmq_consumers{$own}"),
            Panel.ofPods("Queues", Unit.NUMBER, "rabbitmq_queues{$own}"),
            Panel.ofPods(
                    "Memory used, of what sets off the alarm",
                    Unit.RATIO,
                    "rabbitmq_process_resident_memory_bytes{$own} / " + "rabbitmq_resident_memory_limit_bytes{$own}"),
            Panel.ofPods(
                    "Disk left before the alarm",
                    Unit.BYTES,
                    "rabbitmq_disk_space_available_bytes{$own} - "
                            + "rabbitmq_disk_space_available_limit_bytes{$own}"));

    private RabbitMqSignals() {}

    public static Signals of(Settings settings) {
        return new Signals("RabbitMQ", ALERTS, PANELS)
                .with(CapacityAlerts.connections(
                        "rabbitmq_connections",
                        RabbitMqSizing.CONNECTIONS,
                        new RabbitMqSizing(settings).connections()));
    }
}
