package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.monitoring.Alert;
import dev.statefulstack.internal.generate.monitoring.CapacityAlerts;
import dev.statefulstack.internal.generate.monitoring.JmxAgent;
import dev.statefulstack.internal.generate.monitoring.Panel;
import dev.statefulstack.internal.generate.monitoring.Panel.Unit;
import dev.statefulstack.internal.generate.monitoring.Signals;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.ArrayList;
import java.util.List;

/** Alerts and panels, with the names of templates/kafka/metrics.yaml. Source: Kafka documentation, Operations: Monitoring. */
public final class KafkaSignals {
    private static final List<Alert> ALERTS = List.of(
            CapacityAlerts.JVM_HEAP,
            Alert.critical(
                            "NoController",
                            3,
                            "sum(kafka_controller_kafkacontroller_activecontrollercount{$own}) == 0",
                            "The KRaft quorum has no active controller.",
                            "Topics cannot be changed, and partitions of a failed broker get no new leader. A majority "
                                    + "of the controllers must be running.")
                    .exceptIfScrapeFails(),
            Alert.critical(
                    "PartitionsOffline",
                    5,
                    "max(kafka_controller_kafkacontroller_offlinepartitionscount{$own}) > 0",
                    "Offline partitions (without a leader): {{ $value }}.",
                    "Clients cannot read or write them until a broker with an in-sync replica is back."),
            Alert.critical(
                    "WritesRefused",
                    5,
                    "sum(kafka_server_replicamanager_underminisrpartitioncount{$own}) > 0",
                    "Partitions with an ISR smaller than min.insync.replicas: {{ $value }}.",
                    "Producers with acks=all get errors until the replicas are in sync again."),
            Alert.warning(
                            "ReplicasBehind",
                            10,
                            "sum(kafka_server_replicamanager_underreplicatedpartitions{$own}) > 0",
                            "Under-replicated partitions: {{ $value }}.",
                            "If one more broker stops, they reject writes with acks=all.")
                    .exceptInUpdates());

    private static final List<Panel> PANELS = List.of(
            Panel.ofPods(
                    "Messages in",
                    Unit.PER_SECOND,
                    Panel.rate("kafka_server_brokertopicmetrics_messagesin_total{$own,topic=\"\"}")),
            Panel.ofPods(
                    "Bytes in",
                    Unit.BYTES_PER_SECOND,
                    Panel.rate("kafka_server_brokertopicmetrics_bytesin_total{$own,topic=\"\"}")),
            Panel.ofPods(
                    "Bytes out",
                    Unit.BYTES_PER_SECOND,
                    Panel.rate("kafka_server_brokertopicmetrics_bytesout_total{$own,topic=\"\"}")),
            Panel.ofPods(
                    "Under-replicated partitions",
                    Unit.NUMBER,
                    "kafka_server_replicamanager_underreplicatedpartitions{$own}"),
            Panel.ofPods(
                    "Offline partitions", Unit.NUMBER, "kafka_controller_kafkacontroller_offlinepartitionscount{$own}"),
            Panel.ofPods(
                    "Active controller", Unit.NUMBER, "kafka_controller_kafkacontroller_activecontrollercount{$own}"),
            Panel.ofPods("Leaders of partitions", Unit.NUMBER, "kafka_server_replicamanager_leadercount{$own}"),
            Panel.ofPods(
                    "Time of a write, 99th percentile",
                    Unit.MILLISECONDS,
                    "kafka_network_requestmetrics_totaltimems{$own,request=\"Produce\",quantile=\"0.99\"}"),
            Panel.ofPods(
                    "Network threads idle",
                    Unit.RATIO,
                    "kafka_network_socketserver_networkprocessoravgidle_percent{$own}"),
            JmxAgent.HEAP);

    private static final List<Alert> LAG_ALERTS = List.of(
            // A transaction's marker leaves a lag of 1.
            Alert.warning(
                    "ConsumerGroupStuck",
                    10,
                    "sum by (consumergroup, topic) (kafka_consumergroup_lag{$own} > 1 and changes(kafka_consumergroup_current_offset{$own}[5m]) == 0)",
                    "The consumer group {{ $labels.consumergroup }} has unread records in {{ $labels.topic }}, and commits no offsets.",
                    "Its consumers are down, or fail on one record. Check their logs."),
            Alert.critical(
                    "ConsumerOffsetsExpired",
                    5,
                    "sum by (consumergroup, topic) (max by (topic, partition) (kafka_topic_partition_oldest_offset{$own}) - on (topic, partition) group_right () max by (consumergroup, topic, partition) (kafka_consumergroup_current_offset{$own}) > 1)",
                    "Retention has deleted records of {{ $labels.topic }} that the consumer group {{ $labels.consumergroup }} has not read.",
                    "Its consumers continue where auto.offset.reset says. Raise the topic's retention, or add consumers."));

    private KafkaSignals() {}

    public static Signals of(Settings settings) {
        List<Alert> connections = CapacityAlerts.connections(
                "kafka_server_socket_server_metrics_connection_count",
                KafkaSizing.CONNECTIONS,
                new KafkaSizing(settings).connections());
        if (!LagExporter.isEnabled(settings)) {
            return new Signals("Kafka", ALERTS, PANELS).with(connections);
        }
        List<Panel> panels = new ArrayList<>(PANELS);
        panels.add(Panel.by("consumergroup", "Consumer lag", Unit.NUMBER, "kafka_consumergroup_lag_sum{$own}"));
        return new Signals("Kafka", ALERTS, panels, List.of(LagExporter.of(settings)), List.of(), "")
                .with(connections)
                .with(LAG_ALERTS);
    }
}
