package dev.statefulstack.internal.ops.health;

import dev.statefulstack.internal.plan.action.Action;
import java.util.Optional;
import java.util.function.Function;

/**
 * How one member sees the primary, and replaces it while it is unavailable. Unlike a {@link Handover}, that can lose writes.
 *
 * @param question asks the member for its view
 * @param unavailable returns the primary's pod if the answer says that it is unavailable
 * @param action replaces that pod, and does nothing if another one is the primary by then
 */
public record Promotion(
        HealthCheck question, Function<String, Optional<String>> unavailable, Function<String, Action> action) {
    /** The ID for {@code --accept-risk}. */
    public static final String RISK = "writes-lost";
}
