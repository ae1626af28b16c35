package dev.statefulstack.plan;

import dev.statefulstack.annotation.Internal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The resolved settings of a {@link Prometheus} option.
 *
 * @param labels the labels by which the Prometheus Operator selects its objects
 * @param namespaces the namespaces that may scrape
 * @param disabledAlerts the names of disabled alerts
 */
@Internal
public record PrometheusSettings(
        boolean hasOperator,
        Map<String, String> labels,
        List<String> namespaces,
        Map<String, String> alertLabels,
        List<String> disabledAlerts,
        boolean hasDashboard) {
    /** Returns null if the option or one of its arguments is null. */
    public static @Nullable PrometheusSettings of(@Nullable Prometheus said) {
        return said == null || said.hasNull
                ? null
                : new PrometheusSettings(
                        said.hasOperator,
                        Collections.unmodifiableMap(said.labels),
                        said.namespaces.isEmpty() ? List.of("monitoring") : List.copyOf(said.namespaces),
                        Collections.unmodifiableMap(said.alertLabels),
                        List.copyOf(said.disabledAlerts),
                        said.hasDashboard);
    }
}
