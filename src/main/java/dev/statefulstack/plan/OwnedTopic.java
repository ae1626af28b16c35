package dev.statefulstack.plan;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.model.GrantKind;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The grant of {@link Grant#ownTopic}, with the topic's settings. It is immutable: each option returns a modified copy.
 *
 * <pre>
 * {@code reviews.uses(events, Grant.ownTopic("reviews", 6).config("cleanup.policy", "compact"))
 * }</pre>
 */
@CheckReturnValue
public final class OwnedTopic extends Grant {
    final int partitions;
    final @Nullable Integer factor;
    final SortedMap<String, String> config;

    OwnedTopic(@Nullable String name, int partitions, @Nullable Integer factor, SortedMap<String, String> config) {
        super(GrantKind.OWN_TOPIC, name);
        this.partitions = partitions;
        this.factor = factor;
        this.config = Collections.unmodifiableSortedMap(config);
    }

    /** Sets the topic's replication factor. Default: that of the Kafka cluster. */
    public OwnedTopic replicationFactor(int replicationFactor) {
        return new OwnedTopic(argument, partitions, replicationFactor, new TreeMap<>(config));
    }

    /**
     * Sets a property of the topic, or replaces an earlier value.
     *
     * @param key such as {@code retention.ms} or {@code cleanup.policy}
     */
    public OwnedTopic config(String key, String value) {
        SortedMap<String, String> changed = new TreeMap<>(config);
        // The server reports an empty key or value, with the user's line.
        changed.put(Objects.requireNonNullElse(key, ""), Objects.requireNonNullElse(value, ""));
        return new OwnedTopic(argument, partitions, factor, changed);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("Grant.ownTopic(" + literal(argument) + ", " + partitions + ")");
        if (factor != null) {
            text.append(".replicationFactor(").append(factor).append(')');
        }
        config.forEach((key, value) -> text.append(".config(" + literal(key) + ", " + literal(value) + ")"));
        return text.toString();
    }
}
