package dev.statefulstack.plan;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How Prometheus watches the stack.
 *
 * @param endpoints what it reads
 * @param scrapers the namespaces from which it reads; empty for all
 * @param labels by which its operator finds the ServiceMonitor and the PrometheusRule; null without an operator
 * @param ruleGroups as a file of rules has them
 */
public record Monitor(
        List<Endpoint> endpoints,
        List<Exporter> exporters,
        List<String> scrapers,
        @Nullable Map<String, String> labels,
        List<Object> ruleGroups) {
    /**
     * A port of every pod behind the Services that have it.
     *
     * @param port by its name
     * @param target the address whose certificate a prober is asked for; null for the pod's own metrics
     */
    public record Endpoint(String port, @Nullable String target) {
        /** Where a prober answers. */
        public static final String PROBE = "/probe";

        /** The module in the prober's configuration. */
        public static final String MODULE = "certificate";

        /** Of the request to a prober. */
        public Map<String, Object> parameters() {
            Map<String, Object> parameters = new LinkedHashMap<>();
            parameters.put("module", List.of(MODULE));
            parameters.put("target", List.of(Objects.requireNonNull(target)));
            return parameters;
        }
    }

    public Monitor {
        endpoints = List.copyOf(endpoints);
        exporters = List.copyOf(exporters);
        scrapers = List.copyOf(scrapers);
        labels = labels == null ? null : Collections.unmodifiableMap(new TreeMap<>(labels));
        ruleGroups = List.copyOf(ruleGroups);
    }

    /** Whether it reads this port, which may have another role besides. */
    public boolean reads(Port port) {
        return endpoints.contains(new Endpoint(port.name(), null));
    }
}
