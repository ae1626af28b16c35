package dev.statefulstack.plan;

import com.google.errorprone.annotations.CheckReturnValue;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The Prometheus installation that monitors a stack. It is immutable: each option returns a modified copy.
 *
 * <pre>
 * {@code kafka.monitoring(Prometheus.operator("release", "kube-prometheus-stack").scrapedFrom("monitoring"))
 * }</pre>
 */
@CheckReturnValue
public final class Prometheus {
    private final String expression;
    final boolean hasOperator;
    final Map<String, String> labels = new TreeMap<>();
    final Set<String> namespaces = new TreeSet<>();
    final Map<String, String> alertLabels = new TreeMap<>();
    final Set<String> disabledAlerts = new TreeSet<>();
    boolean hasDashboard = true;
    boolean hasNull;

    private Prometheus(boolean hasOperator, String typed) {
        this.hasOperator = hasOperator;
        this.expression = typed;
    }

    /** Uses the Prometheus Operator, with a Prometheus that selects all ServiceMonitors and PrometheusRules. */
    public static Prometheus operator() {
        return new Prometheus(true, "Prometheus.operator()");
    }

    /**
     * Uses the Prometheus Operator, with a Prometheus that selects ServiceMonitors and PrometheusRules by this label. For the
     * kube-prometheus-stack chart, pass {@code release} and the Helm release name.
     */
    public static Prometheus operator(String label, String value) {
        return new Prometheus(true, "Prometheus").labelled("operator", label, value);
    }

    /** Uses Prometheus without the Operator. Copy the scrape configuration and rules from the ConfigMap {@code <stack>-prometheus}. */
    public static Prometheus withoutOperator() {
        return new Prometheus(false, "Prometheus.withoutOperator()");
    }

    /** Adds a label to the ServiceMonitor and the PrometheusRule, for the Operator's selectors. */
    public Prometheus label(String key, String value) {
        return labelled("label", key, value);
    }

    /**
     * Sets the namespace that Prometheus runs in. Only its pods can scrape the metrics. Calls add up. Default:
     * {@code monitoring}.
     */
    public Prometheus scrapedFrom(String namespace) {
        Prometheus copy = then("scrapedFrom", namespace);
        copy.namespaces.add(String.valueOf(namespace));
        return copy;
    }

    /** Adds a label to all alerts, for Alertmanager routing. A {@code severity} label overrides each alert's severity. */
    public Prometheus alertLabel(String name, String value) {
        Prometheus copy = then("alertLabel", name, value);
        copy.alertLabels.put(String.valueOf(name), String.valueOf(value));
        return copy;
    }

    /** Disables an alert: {@code KafkaDiskFullSoon} for one system, or {@code DiskFullSoon} for all. */
    public Prometheus withoutAlert(String name) {
        Prometheus copy = then("withoutAlert", name);
        copy.disabledAlerts.add(String.valueOf(name));
        return copy;
    }

    /** Omits the Grafana dashboard. */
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
        StringJoiner text = new StringJoiner(", ", expression + "." + call + "(", ")");
        boolean lacksOne = hasNull;
        for (String argument : arguments) {
            text.add(argument == null ? "null" : "\"" + argument + "\"");
            lacksOne |= argument == null;
        }
        Prometheus copy = new Prometheus(hasOperator, text.toString());
        copy.labels.putAll(labels);
        copy.namespaces.addAll(namespaces);
        copy.alertLabels.putAll(alertLabels);
        copy.disabledAlerts.addAll(disabledAlerts);
        copy.hasDashboard = hasDashboard;
        copy.hasNull = lacksOne;
        return copy;
    }

    /** Returns the Java expression that creates this value. */
    @Override
    public String toString() {
        return expression;
    }
}
