package dev.statefulstack.kafka;

import dev.statefulstack.monitoring.JmxAgent;
import dev.statefulstack.plan.Monitor;
import dev.statefulstack.plan.Template;
import dev.statefulstack.stack.Settings;
import java.util.List;

/**
 * The agent in the server.
 *
 * <p>It is loaded through {@code EXTRA_ARGS}: what stands in {@code KAFKA_OPTS} reaches every tool that is run in the
 * container, and each would open the agent's port again: address already in use. Source: bitnami/charts issues 1522 and
 * 24709.
 */
final class MetricsAgent {
    private MetricsAgent() {}

    /** That of {@code .metrics}, else the one that {@code .monitoring} brings. */
    static JmxAgent of(Settings settings) {
        KafkaMetrics metrics = settings.options().find(KafkaOptions.METRICS);
        if (metrics == null) {

            metrics = KafkaMetrics.agent(JmxAgent.IMAGE, JmxAgent.JAR);
        }
        String rules = metrics.rules();
        return new JmxAgent(
                settings.name(),
                metrics.image(),
                metrics.agent(),
                metrics.port(),
                rules == null ? Template.load("kafka/metrics.yaml").fill() : rules);
    }

    /** What {@code .metrics} says of Prometheus. */
    static List<Monitor> monitors(Settings settings) {
        KafkaMetrics metrics = settings.options().find(KafkaOptions.METRICS);
        return metrics == null
                ? List.of()
                : List.of(new Monitor(
                        List.of(new Monitor.Endpoint(metrics.port().name(), null)),
                        List.of(),
                        List.copyOf(metrics.scrapers()),
                        metrics.monitorLabels(),
                        List.of()));
    }
}
