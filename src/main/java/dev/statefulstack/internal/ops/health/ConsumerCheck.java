package dev.statefulstack.internal.ops.health;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A read-only command that shows how far the consumers of a whole stack are behind.
 *
 * @param lags what a valid response shows
 */
public record ConsumerCheck(HealthCheck command, Function<String, List<Lag>> lags) {
    /**
     * What a group has yet to read in one topic.
     *
     * @param records null if a partition's end is unknown
     * @param consumers how many members read the topic now; null if that is unknown
     */
    public record Lag(
            String group,
            String topic,
            @Nullable Long records,
            @Nullable Integer consumers) {}
}
