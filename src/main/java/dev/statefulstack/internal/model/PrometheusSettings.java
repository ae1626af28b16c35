package dev.statefulstack.internal.model;

import dev.statefulstack.plan.Prometheus;
import java.util.List;
import java.util.Map;

/**
 * The resolved settings of a {@link Prometheus} option.
 *
 * @param labels the labels by which the Prometheus Operator selects its objects
 * @param namespaces the namespaces that may scrape
 * @param disabledAlerts the names of disabled alerts
 */
public record PrometheusSettings(
        boolean hasOperator,
        Map<String, String> labels,
        List<String> namespaces,
        Map<String, String> alertLabels,
        List<String> disabledAlerts,
        boolean hasDashboard) {
    /** Where Prometheus runs, unless the user says otherwise. */
    public static final String DEFAULT_NAMESPACE = "monitoring";
}
