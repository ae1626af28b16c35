package dev.statefulstack.internal.systems.kafka;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** How long a topic keeps its records: by its own settings, or else by the brokers'. Source: Apache Kafka documentation, topic configs. */
public record Retention(long millis, long bytes, boolean deletes, boolean compacts) {
    private static final long UNLIMITED = Long.MAX_VALUE;
    private static final long MINUTE = 60_000;
    private static final long DEFAULT_HOURS = 168;

    public static Retention of(Map<String, String> topic, KafkaServer broker) {
        return of(topic, key -> broker.setting(ConfigKey.of(key)));
    }

    /** @param broker returns a setting of the brokers; empty if they have the default */
    static Retention of(Map<String, String> topic, UnaryOperator<String> broker) {
        long hours = limit(broker.apply("log.retention.hours"), 60 * MINUTE, DEFAULT_HOURS * 60 * MINUTE);
        long minutes = limit(broker.apply("log.retention.minutes"), MINUTE, hours);
        String policy = setting(TopicKeys.CLEANUP, topic, broker);
        return new Retention(
                limit(setting(TopicKeys.RETENTION_MS, topic, broker), 1, minutes),
                limit(setting(TopicKeys.RETENTION_BYTES, topic, broker), 1, UNLIMITED),
                policy.isEmpty() || policy.contains("delete"),
                policy.contains("compact"));
    }

    /** Whether these settings could make any topic keep less. */
    public static boolean isLimitedBy(Map<String, String> topic) {
        return topic.containsKey(TopicKeys.CLEANUP)
                || limit(topic.getOrDefault(TopicKeys.RETENTION_MS, ""), 1, UNLIMITED) < UNLIMITED
                || limit(topic.getOrDefault(TopicKeys.RETENTION_BYTES, ""), 1, UNLIMITED) < UNLIMITED;
    }

    private static String setting(String key, Map<String, String> topic, UnaryOperator<String> broker) {
        return topic.getOrDefault(key, broker.apply("log." + key).strip());
    }

    private static long limit(String text, long unit, long unset) {
        if (!text.matches("-?\\d{1,19}")) {
            return unset;
        }
        BigDecimal amount = new BigDecimal(text).multiply(BigDecimal.valueOf(unit));
        return amount.signum() < 0
                ? UNLIMITED
                : amount.min(BigDecimal.valueOf(UNLIMITED)).longValue();
    }

    String policy() {
        return compacts ? deletes ? "compact,delete" : "compact" : "delete";
    }

    /** Describes what the topic would no longer keep; empty if it keeps at least as much. */
    public List<String> lossesSince(Retention old) {
        List<String> losses = new ArrayList<>();
        if (deletes && millis < (old.deletes ? old.millis : UNLIMITED)) {
            losses.add(TopicKeys.RETENTION_MS + " " + text(old.deletes ? old.millis : UNLIMITED) + " -> " + millis);
        }
        if (deletes && bytes < (old.deletes ? old.bytes : UNLIMITED)) {
            losses.add(TopicKeys.RETENTION_BYTES + " " + text(old.deletes ? old.bytes : UNLIMITED) + " -> " + bytes);
        }
        if (compacts && !old.compacts) {
            losses.add("compaction keeps only the last record of each key");
        }
        return losses;
    }

    private static String text(long limit) {
        return limit == UNLIMITED ? "unlimited" : Long.toString(limit);
    }
}
