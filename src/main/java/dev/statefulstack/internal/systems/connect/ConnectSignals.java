package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.internal.generate.monitoring.Alert;
import dev.statefulstack.internal.generate.monitoring.CapacityAlerts;
import dev.statefulstack.internal.generate.monitoring.JmxAgent;
import dev.statefulstack.internal.generate.monitoring.Panel;
import dev.statefulstack.internal.generate.monitoring.Panel.Unit;
import dev.statefulstack.internal.generate.monitoring.Signals;
import java.util.List;

/** Alerts and panels for the metrics that {@code templates/connect/metrics.yaml} names. */
public final class ConnectSignals {
    private static final List<Alert> ALERTS = List.of(
            CapacityAlerts.JVM_HEAP,
            Alert.critical(
                    "ConnectorFailed",
                    5,
                    "sum by (connector) (kafka_connect_tasks{$own,state=\"failed\"}) > 0\nor sum by (connector) (kafka_connect_connector_state{$own,state=\"failed\"})",
                    "The connector {{ $labels.connector }} or one of its tasks has failed.",
                    "It moves no data. The CronJob restarts it every 10 minutes, and statefulstack status shows the cause."),
            // A record that the producer drops counts only as a failure. Source: apache/kafka
            // RetryWithToleranceOperator.executeFailed.
            Alert.warning(
                    "ConnectorSkipsRecords",
                    0,
                    "sum by (connector) (increase(kafka_connect_record_failures_total{$own}[15m]) - increase(kafka_connect_record_errors_total{$own}[15m])"
                            + " - increase(kafka_connect_record_retries_total{$own}[15m])) > 0.5"
                            + "\nor sum by (connector) (increase(kafka_connect_record_skipped_total{$own}[15m])) > 0",
                    "The connector {{ $labels.connector }} has skipped records.",
                    "They are missing in its destination. The workers' logs have the cause. Without errors.tolerance, the task would stop instead."),
            Alert.warning(
                    "CaptureSkipsChanges",
                    0,
                    "increase(kafka_connect_capture_errors_total{$own}[15m]) > 0",
                    "The capture {{ $labels.capture }} could not process changes.",
                    "With event.processing.failure.handling.mode, they are missing in Kafka. The workers' logs have the cause."),
            Alert.warning(
                    "CaptureBehind",
                    15,
                    "kafka_connect_capture_lag_seconds{$own} > 300 and changes(kafka_connect_capture_lag_seconds{$own}[10m]) > 0",
                    "Changes of {{ $labels.capture }} reach Kafka more than 5 minutes late.",
                    "Its slot retains WAL meanwhile. Look for a large transaction, a slow standby or a busy worker."),
            Alert.warning(
                    "MirrorBehind",
                    15,
                    "max by (topic) (kafka_connect_mirror_lag_seconds{$own}) > 300",
                    "The mirror copies records of {{ $labels.topic }} that are more than 5 minutes old.",
                    "Losing the source would lose the newer ones. Raise tasks.max with .connectorConfig(...), or add workers."));

    private static final List<Panel> PANELS = List.of(
            Panel.by("state", "Connectors", Unit.NUMBER, "kafka_connect_connector_state{$own}"),
            Panel.by("state", "Tasks", Unit.NUMBER, "kafka_connect_tasks{$own}"),
            Panel.by(
                    "connector",
                    "Records into Kafka",
                    Unit.PER_SECOND,
                    Panel.rate("kafka_connect_source_records_total{$own}")),
            Panel.by(
                    "connector",
                    "Records out of Kafka",
                    Unit.PER_SECOND,
                    Panel.rate("kafka_connect_sink_records_total{$own}")),
            Panel.by(
                    "connector",
                    "Record errors",
                    Unit.PER_SECOND,
                    Panel.rate("kafka_connect_record_errors_total{$own}")),
            Panel.by(
                    "connector",
                    "Skipped records",
                    Unit.PER_SECOND,
                    Panel.rate("kafka_connect_record_skipped_total{$own}")),
            Panel.by("capture", "Lag of captures", Unit.SECONDS, "kafka_connect_capture_lag_seconds{$own}"),
            new Panel(
                    "Lag of mirrors",
                    Unit.SECONDS,
                    "{{topic}}",
                    "max by (topic) (kafka_connect_mirror_lag_seconds{$own})"),
            Panel.ofPods("Rebalances", Unit.PER_SECOND, Panel.rate("kafka_connect_rebalances_total{$own}")),
            JmxAgent.HEAP);

    public static final Signals ALL = new Signals("KafkaConnect", ALERTS, PANELS);

    private ConnectSignals() {}
}
