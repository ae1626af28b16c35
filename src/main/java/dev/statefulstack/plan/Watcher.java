package dev.statefulstack.plan;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a user said with {@link Prometheus}, for those who plan.
 *
 * @param labels by which the operator finds its objects
 * @param namespaces from which metrics are read
 * @param leftOut names of alerts
 */
public record Watcher(
        boolean hasOperator,
        Map<String, String> labels,
        List<String> namespaces,
        Map<String, String> alertLabels,
        List<String> leftOut,
        boolean hasDashboard) {
    /** Null where it or one of its arguments is. */
    public static @Nullable Watcher of(@Nullable Prometheus said) {
        return said == null || said.hasNull
                ? null
                : new Watcher(
                        said.hasOperator,
                        Collections.unmodifiableMap(said.labels),
                        said.namespaces.isEmpty() ? List.of("monitoring") : List.copyOf(said.namespaces),
                        Collections.unmodifiableMap(said.alertLabels),
                        List.copyOf(said.leftOut),
                        said.hasDashboard);
    }
}
