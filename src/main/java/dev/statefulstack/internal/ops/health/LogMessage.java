package dev.statefulstack.internal.ops.health;

import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A log message that proves something, whether or not the server exits. {@code doctor} takes its last occurrence in the current
 * part of the log. For a ready pod, that is the last minute. For an unready pod, it starts shortly before the pod was last ready.
 * It includes the end of the previous container's log until the pod has recovered.
 *
 * <pre>{@code
 * LogMessage.volumeFull("flood stage disk watermark").until("low disk watermark .* no longer exceeded")
 * LogMessage.of("waiting for leader to bootstrap", Fact.empty()).until("bootstrapped from leader")
 * }</pre>
 *
 * @param pattern a case-insensitive pattern that is found in one line
 * @param facts what the line proves
 * @param resolvedBy a later line with this pattern cancels the message; null for none
 */
public record LogMessage(
        Pattern pattern,
        Function<String, List<Fact>> facts,
        @Nullable Pattern resolvedBy) {
    /** For a message that always proves the same. {@code doctor} quotes the line after a problem. */
    public static LogMessage of(String words, Fact... facts) {
        List<Fact> all = List.of(facts);
        return of(words, line -> all);
    }

    /** For a message whose facts depend on the line. */
    public static LogMessage of(String words, Function<String, List<Fact>> facts) {
        return new LogMessage(Pattern.compile(words, Pattern.CASE_INSENSITIVE), facts, null);
    }

    /** The system's message for a full volume. "No space left on device" is recognized for all systems. */
    public static LogMessage volumeFull(String words) {
        return of(words, Fact.volumeFull(""));
    }

    /** A later line with this pattern shows that the problem is resolved. */
    public LogMessage until(String later) {
        return new LogMessage(pattern, facts, Pattern.compile(later, Pattern.CASE_INSENSITIVE));
    }
}
