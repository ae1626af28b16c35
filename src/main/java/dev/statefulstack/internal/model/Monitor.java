package dev.statefulstack.internal.model;

import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Port;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * How Prometheus monitors the stack.
 *
 * @param endpoints the scrape endpoints
 * @param scrapers the namespaces that may scrape; empty if the user has named none
 * @param labels the labels by which the Prometheus Operator selects the ServiceMonitor and the PrometheusRule; null without the Operator
 * @param ruleGroups the {@code groups} of a Prometheus rule file
 */
public record Monitor(
        List<Endpoint> endpoints,
        List<Exporter> exporters,
        List<String> scrapers,
        @Nullable Map<String, String> labels,
        List<Object> ruleGroups) {
    /**
     * A port to scrape on every pod behind the Services that list it.
     *
     * @param port the port name
     * @param target the address whose certificate the blackbox exporter probes; null for the pod's own metrics
     * @param tls null for HTTP
     */
    public record Endpoint(
            String port, @Nullable String target, @Nullable Tls tls) {
        /** The blackbox exporter's probe path. */
        public static final String PROBE = "/probe";

        /** The module in the blackbox exporter's configuration. */
        public static final String MODULE = "certificate";

        public Endpoint(String port, @Nullable String target) {
            this(port, target, null);
        }

        /** Returns the query parameters of a probe request. */
        public Map<String, Object> parameters() {
            Map<String, Object> parameters = new LinkedHashMap<>();
            parameters.put("module", List.of(MODULE));
            parameters.put("target", List.of(Objects.requireNonNull(target)));
            return parameters;
        }
    }

    /**
     * How Prometheus verifies an HTTPS endpoint.
     *
     * @param serverName a name in the certificate, because Prometheus connects by IP address
     */
    public record Tls(Env.SecretKey ca, String serverName) {}

    public Monitor {
        endpoints = List.copyOf(endpoints);
        exporters = List.copyOf(exporters);
        scrapers = List.copyOf(scrapers);
        labels = labels == null ? null : Collections.unmodifiableMap(new TreeMap<>(labels));
        ruleGroups = List.copyOf(ruleGroups);
    }

    Monitor withExporters(UnaryOperator<Task> change) {
        List<Exporter> changed = exporters.stream()
                .map(each -> new Exporter(change.apply(each.pod()), each.port(), each.config()))
                .toList();
        return new Monitor(endpoints, changed, scrapers, labels, ruleGroups);
    }

    /** Returns whether Prometheus scrapes this port, whatever its role. */
    public boolean scrapes(Port port) {
        for (Endpoint endpoint : endpoints) {
            if (endpoint.target() == null && endpoint.port().equals(port.name())) {
                return true;
            }
        }
        return false;
    }
}
