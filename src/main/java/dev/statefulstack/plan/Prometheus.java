package dev.statefulstack.plan;

import com.google.errorprone.annotations.CheckReturnValue;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The Prometheus that watches stacks. Every call returns a changed copy.
 *
 * <pre>
 * {@code kafka.monitoring(Prometheus.operator("release", "kube-prometheus-stack").scrapedFrom("monitoring"))
 * }</pre>
 */
@CheckReturnValue
public final class Prometheus {
    private final String typed;
    final boolean hasOperator;
    final Map<String, String> labels = new TreeMap<>();
    final Set<String> namespaces = new TreeSet<>();
    final Map<String, String> alertLabels = new TreeMap<>();
    final Set<String> leftOut = new TreeSet<>();
    boolean hasDashboard = true;
    boolean hasNull;

    private Prometheus(boolean hasOperator, String typed) {
        this.hasOperator = hasOperator;
        this.typed = typed;
    }

    /** One of the Prometheus operator that takes all ServiceMonitors and PrometheusRules. */
    public static Prometheus operator() {
        return new Prometheus(true, "Prometheus.operator()");
    }

    /**
     * One of the Prometheus operator that takes the ServiceMonitors and PrometheusRules with this label. For the chart
     * kube-prometheus-stack, it is {@code release} with the name of the release.
     */
    public static Prometheus operator(String label, String value) {
        return new Prometheus(true, "Prometheus").labelled("operator", label, value);
    }

    /** One that you configure by hand: the ConfigMap {@code <stack>-prometheus} has the texts to paste. */
    public static Prometheus withoutOperator() {
        return new Prometheus(false, "Prometheus.withoutOperator()");
    }

    /** Adds one more label by which the operator finds the ServiceMonitor and the PrometheusRule. */
    public Prometheus label(String key, String value) {
        return labelled("label", key, value);
    }

    /**
     * Sets the namespace in which Prometheus runs: only its pods reach the metrics. May be called for several. Default:
     * {@code monitoring}.
     */
    public Prometheus scrapedFrom(String namespace) {
        Prometheus copy = then("scrapedFrom", namespace);
        copy.namespaces.add(String.valueOf(namespace));
        return copy;
    }

    /** Adds a label to all alerts, for the routes of Alertmanager. The label {@code severity} replaces that of each alert. */
    public Prometheus alertLabel(String name, String value) {
        Prometheus copy = then("alertLabel", name, value);
        copy.alertLabels.put(String.valueOf(name), String.valueOf(value));
        return copy;
    }

    /** Leaves an alert out: {@code KafkaDiskFullSoon} for one system, {@code DiskFullSoon} for all. */
    public Prometheus withoutAlert(String name) {
        Prometheus copy = then("withoutAlert", name);
        copy.leftOut.add(String.valueOf(name));
        return copy;
    }

    /** Leaves the dashboard out. */
    public Prometheus withoutDashboard() {
        Prometheus copy = then("withoutDashboard");
        copy.hasDashboard = false;
        return copy;
    }

    private Prometheus labelled(String call, String key, String value) {
        Prometheus copy = then(call, key, value);
        copy.labels.put(String.valueOf(key), String.valueOf(value));
        return copy;
    }

    private Prometheus then(String call, @Nullable String... arguments) {
        StringJoiner text = new StringJoiner(", ", typed + "." + call + "(", ")");
        boolean lacksOne = hasNull;
        for (String argument : arguments) {
            text.add(argument == null ? "null" : "\"" + argument + "\"");
            lacksOne |= argument == null;
        }
        Prometheus copy = new Prometheus(hasOperator, text.toString());
        copy.labels.putAll(labels);
        copy.namespaces.addAll(namespaces);
        copy.alertLabels.putAll(alertLabels);
        copy.leftOut.addAll(leftOut);
        copy.hasDashboard = hasDashboard;
        copy.hasNull = lacksOne;
        return copy;
    }

    /** As it was typed. */
    @Override
    public String toString() {
        return typed;
    }
}
