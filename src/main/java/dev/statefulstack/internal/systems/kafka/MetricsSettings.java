package dev.statefulstack.internal.systems.kafka;

import static dev.statefulstack.internal.systems.kafka.ExternalSettings.quote;
import static dev.statefulstack.internal.systems.kafka.ExternalSettings.textOf;

import dev.statefulstack.internal.generate.monitoring.JmxAgent;
import dev.statefulstack.internal.generate.options.CallText;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The state of a {@code KafkaMetrics}: the JMX exporter, and who scrapes it. */
public final class MetricsSettings {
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

    private MetricsSettings(@Nullable String image, String agent, String typed) {
        this.image = image;
        this.agent = agent;
        this.expression = typed;
    }

    /** A fresh copy, which the caller may mutate before returning it. */
    private MetricsSettings then(String call) {
        MetricsSettings copy = new MetricsSettings(image, agent, expression + call);
        copy.port = port;
        copy.rules = rules;
        copy.scrapers = scrapers;
        copy.monitorLabels = monitorLabels;
        return copy;
    }

    public static MetricsSettings agent(String image, String jar) {
        return new MetricsSettings(textOf(image), textOf(jar), "agent(" + quote(image) + ", " + quote(jar) + ")");
    }

    public static MetricsSettings agentOfServerImage(String jar) {
        return new MetricsSettings(null, textOf(jar), "agentOfServerImage(" + quote(jar) + ")");
    }

    public MetricsSettings port(int number) {
        MetricsSettings changed = then(".port(" + number + ")");
        changed.port = number;
        return changed;
    }

    public MetricsSettings rules(String yaml) {
        MetricsSettings changed = then(".rules(" + firstLine(yaml) + ")");
        changed.rules = textOf(yaml);
        return changed;
    }

    public MetricsSettings scrapedFrom(String namespace) {
        MetricsSettings changed = then(".scrapedFrom(" + quote(namespace) + ")");
        Set<String> more = new TreeSet<>(scrapers);
        more.add(textOf(namespace));
        changed.scrapers = Collections.unmodifiableSet(more);
        return changed;
    }

    public MetricsSettings serviceMonitor() {
        return withMonitor(".serviceMonitor()", labels());
    }

    public MetricsSettings serviceMonitor(String label, String value) {
        Map<String, String> more = labels();
        more.put(textOf(label), textOf(value));
        return withMonitor(".serviceMonitor(" + quote(label) + ", " + quote(value) + ")", more);
    }

    private MetricsSettings withMonitor(String call, Map<String, String> labels) {
        MetricsSettings changed = then(call);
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
