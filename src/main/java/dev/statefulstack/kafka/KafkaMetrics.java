package dev.statefulstack.kafka;

import static dev.statefulstack.kafka.ExternalAccess.quote;
import static dev.statefulstack.kafka.ExternalAccess.textOf;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.monitoring.JmxAgent;
import dev.statefulstack.plan.Port;
import dev.statefulstack.stack.CallText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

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
    /** The port's name in pods and Services. */
    static final String PORT = "metrics";

    /** The same port as in Strimzi. Source: Prometheus wiki, default port allocations. */
    private static final int DEFAULT_PORT = JmxAgent.PORT.number();

    private final @Nullable String image;
    private final String agent;
    private final String expression;
    private int port = DEFAULT_PORT;
    private @Nullable String rules;
    private Set<String> scrapers = Collections.emptySet();
    private @Nullable Map<String, String> monitorLabels;

    private KafkaMetrics(@Nullable String image, String agent, String typed) {
        this.image = image;
        this.agent = agent;
        this.expression = typed;
    }

    /** A fresh copy, which the caller may mutate before returning it. */
    private KafkaMetrics then(String call) {
        KafkaMetrics copy = new KafkaMetrics(image, agent, expression + call);
        copy.port = port;
        copy.rules = rules;
        copy.scrapers = scrapers;
        copy.monitorLabels = monitorLabels;
        return copy;
    }

    /**
     * Copies the agent from another image with an init container. The JMX exporter project publishes only a jar, so you
     * provide the image; it needs the jar and the command {@code cp}.
     *
     * @param image an image with a digest, or with a tag other than {@code latest}
     * @param jar the agent's path in the image: {@code io.prometheus.jmx:jmx_prometheus_javaagent}, 0.20 or newer
     */
    public static KafkaMetrics agent(String image, String jar) {
        return new KafkaMetrics(textOf(image), textOf(jar), "agent(" + quote(image) + ", " + quote(jar) + ")");
    }

    /**
     * Uses an agent that is already in the Kafka image. Confluent's images include one, with the version in its name:
     * {@code /usr/share/java/cp-base-new/jmx_prometheus_javaagent-<version>.jar}.
     *
     * @param jar the agent's path in the image
     */
    public static KafkaMetrics agentOfServerImage(String jar) {
        return new KafkaMetrics(null, textOf(jar), "agentOfServerImage(" + quote(jar) + ")");
    }

    /** Sets the metrics port. Default: 9404. */
    public KafkaMetrics port(int number) {
        KafkaMetrics changed = then(".port(" + number + ")");
        changed.port = number;
        return changed;
    }

    /**
     * Replaces the JMX exporter's configuration. Default: request, replica, log and KRaft metrics, named as in Strimzi's
     * dashboards and the exporter's examples. A change takes effect without a restart.
     *
     * @param yaml the complete configuration file, as described in the JMX exporter's documentation
     */
    public KafkaMetrics rules(String yaml) {
        KafkaMetrics changed = then(".rules(" + firstLine(yaml) + ")");
        changed.rules = textOf(yaml);
        return changed;
    }

    /**
     * Restricts the metrics port to pods in this namespace, through the NetworkPolicy. Calls add up. Default: the
     * stack's clients, and with a ServiceMonitor, the namespace {@code monitoring}. The metrics contain topic names.
     *
     * @param namespace the namespace of Prometheus, such as {@code monitoring}
     */
    public KafkaMetrics scrapedFrom(String namespace) {
        KafkaMetrics changed = then(".scrapedFrom(" + quote(namespace) + ")");
        Set<String> more = new TreeSet<>(scrapers);
        more.add(textOf(namespace));
        changed.scrapers = Collections.unmodifiableSet(more);
        return changed;
    }

    /**
     * Adds a ServiceMonitor for the Prometheus Operator. Default: none, because it needs the operator's CRD.
     */
    public KafkaMetrics serviceMonitor() {
        return withMonitor(".serviceMonitor()", labels());
    }

    /**
     * Adds a ServiceMonitor with a label. Calls add up. Prometheus uses only ServiceMonitors that match its
     * {@code serviceMonitorSelector}: for kube-prometheus-stack, set the label {@code release} to the Helm release name.
     */
    public KafkaMetrics serviceMonitor(String label, String value) {
        Map<String, String> more = labels();
        more.put(textOf(label), textOf(value));
        return withMonitor(".serviceMonitor(" + quote(label) + ", " + quote(value) + ")", more);
    }

    private KafkaMetrics withMonitor(String call, Map<String, String> labels) {
        KafkaMetrics changed = then(call);
        changed.monitorLabels = Collections.unmodifiableMap(labels);
        return changed;
    }

    private Map<String, String> labels() {
        return monitorLabels == null ? new TreeMap<>() : new TreeMap<>(monitorLabels);
    }

    private static String firstLine(@Nullable String text) {
        int end = text == null ? -1 : text.indexOf('\n');
        return text == null || end < 0 ? quote(text) : "\"" + text.substring(0, end) + "...\"";
    }

    /** The image to copy the agent from; null if the Kafka image contains it. */
    @Nullable
    String image() {
        return image;
    }

    String agent() {
        return agent;
    }

    Port port() {
        return new Port(PORT, port, Port.Role.METRICS, "http");
    }

    /** The agent's configuration; null for the default. */
    @Nullable
    String rules() {
        return rules;
    }

    Set<String> scrapers() {
        return scrapers;
    }

    /** Null if the stack has no ServiceMonitor. */
    @Nullable
    Map<String, String> monitorLabels() {
        return monitorLabels;
    }

    /** Returns the lines for the stack's record of calls. */
    List<String> calls() {
        List<String> links = new ArrayList<>();
        if (port != DEFAULT_PORT) {
            links.add(CallText.of("port", port));
        }
        if (rules != null) {
            links.add(CallText.of("rules", CallText.content(rules)));
        }
        scrapers.forEach(namespace -> links.add(CallText.of("scrapedFrom", namespace)));
        if (monitorLabels != null) {
            links.add(CallText.of("serviceMonitor"));
            monitorLabels.forEach((key, value) -> links.add(CallText.ofSetting("serviceMonitor", key, value)));
        }
        String factory = image == null ? CallText.of("agentOfServerImage", agent) : CallText.of("agent", image, agent);
        return CallText.ofChain("metrics", "KafkaMetrics." + factory, links);
    }

    /** The Java expression that built this object, for findings. */
    @Override
    public String toString() {
        return "KafkaMetrics." + expression;
    }
}
