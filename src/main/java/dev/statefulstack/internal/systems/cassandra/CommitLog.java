package dev.statefulstack.internal.systems.cassandra;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * When a node syncs its commit log. The image's {@code cassandra.yaml} acknowledges first, and syncs every 10 seconds. Source:
 * apache/cassandra conf/cassandra.yaml, and config/DatabaseDescriptor.java applySimpleConfig.
 */
public final class CommitLog {
    public static final String SYNC = "commitlog_sync";
    public static final String PERIODIC = "periodic";

    private static final String BATCH = "batch";
    private static final String GROUP = "group";
    private static final String PERIOD = "commitlog_sync_period";
    private static final String WINDOW = "commitlog_sync_group_window";

    /** The suffix of the names before 4.1, which still work. */
    private static final String LEGACY = "_in_ms";

    private CommitLog() {}

    /** Completes the user's settings, so that the server starts with the mode that they choose, or else with the default. */
    static void addTo(Map<String, String> config, boolean mayLoseWrites) {
        if (!mayLoseWrites && periodKey(config) == null) {
            config.putIfAbsent(SYNC, BATCH);
        }
        String mode = config.getOrDefault(SYNC, PERIODIC);
        if (syncsFirst(mode)) {
            // The server exits if the image's period is still set.
            putUnlessSet(config, PERIOD, "0ms");
        }
        if (mode.equals(GROUP)) {
            // It has no default, and each write waits for it.
            putUnlessSet(config, WINDOW, "2ms");
        }
    }

    /** Returns whether a node with this value of {@link #SYNC} acknowledges a write only when it is on the disk. */
    public static boolean syncsFirst(String mode) {
        return mode.equals(BATCH) || mode.equals(GROUP);
    }

    /** Returns the key that sets a period above zero, which only {@link #PERIODIC} accepts; null if there is none. */
    public static @Nullable String periodKey(Map<String, String> config) {
        String key = config.containsKey(PERIOD) ? PERIOD : PERIOD + LEGACY;
        return config.getOrDefault(key, "0").matches("0+[a-z]*") ? null : key;
    }

    private static void putUnlessSet(Map<String, String> config, String key, String value) {
        if (!config.containsKey(key + LEGACY)) {
            config.putIfAbsent(key, value);
        }
    }
}
