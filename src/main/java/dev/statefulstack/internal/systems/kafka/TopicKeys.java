package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.text.values.Texts;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The settings of a topic. Source: LogConfig and ServerTopicConfigSynonyms of Kafka 4.4.0. */
public final class TopicKeys {
    public static final String MIN_IN_SYNC = "min.insync.replicas";
    static final String RETENTION_MS = "retention.ms";
    static final String RETENTION_BYTES = "retention.bytes";
    static final String CLEANUP = "cleanup.policy";
    private static final String RATIO = "min.cleanable.dirty.ratio";

    /** The brokers' setting for each key, which has its type and its default. */
    private static final Map<String, String> SYNONYMS = new TreeMap<>();

    static {
        for (String line : Texts.of("settings/kafka-topic.txt").lines().toList()) {
            String[] words = (line + " ").split(" ", -1);
            if (!line.startsWith("#")) {
                SYNONYMS.put(words[0], words[1]);
            }
        }
    }

    private TopicKeys() {}

    /** The brokers' setting for the same purpose: empty if there is none, and null if topics have no such key. */
    static @Nullable String synonym(String key) {
        return SYNONYMS.get(key);
    }

    /** The key that was probably meant; empty if none is similar. */
    static String meant(String unknown) {
        for (Map.Entry<String, String> known : SYNONYMS.entrySet()) {
            if (!unknown.isEmpty() && known.getValue().equals(unknown)) {
                return known.getKey();
            }
        }
        return unknown.matches("(log\\.)?retention\\.(hours|minutes|days)")
                ? RETENTION_MS
                : Nearest.to(unknown, SYNONYMS.keySet());
    }

    static boolean dependsOnSize(String key) {
        return key.equals(MIN_IN_SYNC) || key.equals(RETENTION_BYTES);
    }

    /** The value as Kafka describes it. The Job would set any other spelling again in each run. */
    static String canonical(String key, String value) {
        String text = value.strip().replaceAll(" *, *", ",");
        if (key.equals(RATIO) && text.matches("\\d{0,9}\\.?\\d{1,30}")) {
            return Double.toString(Double.parseDouble(text));
        }
        if (text.matches("[-+]?\\d{1,18}")) {
            return Long.toString(Long.parseLong(text));
        }
        return text.matches("(?i)true|false") ? text.toLowerCase(Locale.ROOT) : text;
    }
}
