package dev.statefulstack.kafka;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.systems.kafka.MetricsSettings;

/**
 * Configures Prometheus metrics for brokers and controllers. The Prometheus JMX exporter runs as a Java agent in each
 * server and serves metrics over plain HTTP. Kafka's CLI tools in the same container do not load it.
 *
 * <pre>
 * {@code .metrics(KafkaMetrics.agent("registry.example.com/base/jmx-exporter:1.0.1", "/jmx_prometheus_javaagent.jar")
 *         .serviceMonitor("release", "kube-prometheus-stack"))
 * }</pre>
 */
@CheckReturnValue
public final class KafkaMetrics {
    final MetricsSettings value;

    KafkaMetrics(MetricsSettings value) {
        this.value = value;
    }

    /**
     * Copies the agent from another image with an init container. The JMX exporter project publishes only a jar, so you
     * provide the image; it needs the jar and the command {@code cp}.
     *
     * @param image an image with a digest, or with a tag other than {@code latest}
     * @param jar the agent's path in the image: {@code io.prometheus.jmx:jmx_prometheus_javaagent}, 0.20 or newer
     */
    public static KafkaMetrics agent(String image, String jar) {
        return new KafkaMetrics(MetricsSettings.agent(image, jar));
    }

    /**
     * Uses an agent that is already in the Kafka image. Confluent's images include one, with the version in its name:
     * {@code /usr/share/java/cp-base-new/jmx_prometheus_javaagent-<version>.jar}.
     *
     * @param jar the agent's path in the image
     */
    public static KafkaMetrics agentOfServerImage(String jar) {
        return new KafkaMetrics(MetricsSettings.agentOfServerImage(jar));
    }

    /** Sets the metrics port. Default: 9404. */
    public KafkaMetrics port(int number) {
        return new KafkaMetrics(value.port(number));
    }

    /**
     * Replaces the JMX exporter's configuration. Default: request, replica, log and KRaft metrics, named as in Strimzi's
     * dashboards and the exporter's examples. A change takes effect without a restart.
     *
     * @param yaml the complete configuration file, as described in the JMX exporter's documentation
     */
    public KafkaMetrics rules(String yaml) {
        return new KafkaMetrics(value.rules(yaml));
    }

    /**
     * Restricts the metrics port to pods in this namespace, through the NetworkPolicy. Calls add up. Default: the
     * stack's clients, and with a ServiceMonitor, the namespace {@code monitoring}. The metrics contain topic names.
     *
     * @param namespace the namespace of Prometheus, such as {@code monitoring}
     */
    public KafkaMetrics scrapedFrom(String namespace) {
        return new KafkaMetrics(value.scrapedFrom(namespace));
    }

    /**
     * Adds a ServiceMonitor for the Prometheus Operator. Default: none, because it needs the operator's CRD.
     */
    public KafkaMetrics serviceMonitor() {
        return new KafkaMetrics(value.serviceMonitor());
    }

    /**
     * Adds a ServiceMonitor with a label. Calls add up. Prometheus uses only ServiceMonitors that match its
     * {@code serviceMonitorSelector}: for kube-prometheus-stack, set the label {@code release} to the Helm release name.
     */
    public KafkaMetrics serviceMonitor(String label, String value) {
        return new KafkaMetrics(this.value.serviceMonitor(label, value));
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
