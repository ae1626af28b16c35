package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.generate.WriteLoss;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** When a commit waits for a standby. Source: patroni/patroni docs/replication_modes.rst. */
public enum PostgreSqlReplication {
    /** Never, after {@code mayLoseWrites}. */
    ASYNCHRONOUS,

    /** The default: whenever a standby streams. The primary also enables strict mode where that is safe: see {@code strict_mode.py}. */
    SYNCHRONOUS,

    /** Always, after {@code synchronousReplication}. */
    STRICT;

    /** With fewer members, strict mode stops the writes whenever one restarts. {@code strict_mode.py} has the same number. */
    public static final int LEAST_FOR_STRICT = 3;

    public static final String STRICT_KEY = "synchronous_mode_strict";

    private static final String MODE_KEY = "synchronous_mode";
    private static final String QUORUM = "quorum";

    public static PostgreSqlReplication of(Options options) {
        if (options.find(PostgreSqlOptions.SYNCHRONOUS_REPLICATION) != null) {
            return STRICT;
        }
        return WriteLoss.isAccepted(options) ? ASYNCHRONOUS : SYNCHRONOUS;
    }

    /** Reads the file of {@link PostgreSqlConfig}, from any release. */
    public static PostgreSqlReplication in(@Nullable MapNode file) {
        if (!Nodes.text(file, "shared", MODE_KEY).equals(QUORUM)) {
            return ASYNCHRONOUS;
        }
        return Nodes.text(file, "shared", STRICT_KEY).equals("true") ? STRICT : SYNCHRONOUS;
    }

    /** Adds the keys of Patroni's dynamic configuration. Without {@link #STRICT_KEY}, the primary maintains it. */
    void addTo(Map<String, @Nullable Object> shared) {
        shared.put(MODE_KEY, this == ASYNCHRONOUS ? "off" : QUORUM);
        if (this != SYNCHRONOUS) {
            shared.put(STRICT_KEY, this == STRICT);
        }
    }

    /** Returns whether a parameter lets a commit return before it is on the primary's disk and, if there are standbys, on one of theirs. */
    public static boolean isUndoneBy(String parameter, String value, boolean hasStandbys) {
        return parameter.matches("synchronous_commit|fsync")
                && (value.matches("(?i)off|false|no|0") || (hasStandbys && value.matches("(?i)local|remote_write")));
    }
}
