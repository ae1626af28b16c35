package dev.statefulstack.internal.model;

import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A label that a pod's Kubernetes node must have.
 *
 * @param values the accepted values; empty for {@link Match#EXISTS}
 */
public record NodeLabel(String key, Match match, List<String> values) {
    /** Only the first fits into a pod's {@code nodeSelector}. The others need node affinity. */
    public enum Match {
        EQUALS,
        IN,
        EXISTS
    }

    public NodeLabel {
        values = List.copyOf(values);
    }

    /** Returns null if an argument is null. */
    public static @Nullable NodeLabel of(@Nullable String key, Match match, String... values) {
        return key == null || values == null || Arrays.asList(values).contains(null)
                ? null
                : new NodeLabel(key, match, List.copyOf(new TreeSet<>(List.of(values))));
    }
}
