package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.monitoring.JmxAgent;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Monitor;
import dev.statefulstack.internal.text.values.Template;
import java.util.List;

/**
 * The JMX exporter agent in the Kafka process.
 *
 * <p>It is loaded through {@code EXTRA_ARGS}, because every CLI tool in the container inherits {@code KAFKA_OPTS} and
 * would fail to open the agent's port again. Source: bitnami/charts issues 1522 and 24709.
 */
final class MetricsAgent {
    private MetricsAgent() {}

    /** The agent from {@code .metrics}, otherwise the default agent of {@code .monitoring}. */
    static JmxAgent of(Settings settings) {
        MetricsSettings metrics = settings.options().find(KafkaOptions.METRICS);
        if (metrics == null) {

            metrics = MetricsSettings.agent(JmxAgent.IMAGE, JmxAgent.JAR);
        }
        String rules = metrics.rules();
        return new JmxAgent(
                settings.name(),
                metrics.image(),
                metrics.agent(),
                metrics.port(),
                rules == null ? Template.load("kafka/metrics.yaml").fill() : rules);
    }

    /** The scrape configuration from {@code .metrics}. */
    static List<Monitor> monitors(Settings settings) {
        MetricsSettings metrics = settings.options().find(KafkaOptions.METRICS);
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
