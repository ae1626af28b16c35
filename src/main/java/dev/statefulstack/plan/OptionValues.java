package dev.statefulstack.plan;

import dev.statefulstack.internal.Internal;
import dev.statefulstack.internal.model.GrantKind;
import dev.statefulstack.internal.model.NodeConstraints;
import dev.statefulstack.internal.model.PrometheusSettings;
import dev.statefulstack.internal.model.backup.BackupSettings;
import dev.statefulstack.internal.model.backup.RestoreSettings;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the option values for the generator, so that they need no public getters, which users' code completion would show. A null
 * result means that the user passed null, which the stack reports.
 */
@Internal
public final class OptionValues {
    private OptionValues() {}

    public static GrantKind kind(Grant grant) {
        return grant.kind;
    }

    public static @Nullable String argument(Grant grant) {
        return grant.argument;
    }

    /** Returns a recorded grant. That of an owned topic has only the topic's name. */
    public static Grant grant(GrantKind kind, String argument) {
        return new Grant(kind, argument);
    }

    public static int partitions(OwnedTopic topic) {
        return topic.partitions;
    }

    public static @Nullable Integer factor(OwnedTopic topic) {
        return topic.factor;
    }

    public static Map<String, String> config(OwnedTopic topic) {
        return topic.config;
    }

    public static @Nullable NodeConstraints constraints(@Nullable NodePool pool) {
        return pool == null ? null : pool.constraints;
    }

    public static @Nullable BackupSettings backup(@Nullable Backup backup) {
        return backup == null ? null : backup.settings();
    }

    public static @Nullable RestoreSettings restore(@Nullable BackupSource source) {
        return source == null ? null : source.settings();
    }

    public static @Nullable PrometheusSettings prometheus(@Nullable Prometheus prometheus) {
        return prometheus == null || prometheus.hasNull
                ? null
                : new PrometheusSettings(
                        prometheus.hasOperator,
                        Collections.unmodifiableMap(prometheus.labels),
                        prometheus.namespaces.isEmpty()
                                ? List.of(PrometheusSettings.DEFAULT_NAMESPACE)
                                : List.copyOf(prometheus.namespaces),
                        Collections.unmodifiableMap(prometheus.alertLabels),
                        List.copyOf(prometheus.disabledAlerts),
                        prometheus.hasDashboard);
    }
}
