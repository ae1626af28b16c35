package dev.statefulstack.internal.systems.rabbitmq;

import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.MemoryUse;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.internal.text.values.Version;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Divides a node's memory and volume. A memory alarm blocks publishers, but no new connections, so those get the memory above the
 * watermark. The headroom is that of rabbitmq/cluster-operator internal/resource/configmap.go.
 */
public record RabbitMqSizing(Settings settings) implements Sizing {
    public static final String CONNECTIONS = "connection_max";
    public static final String TOTAL = "total_memory_available_override_value";
    public static final String WATERMARK = "vm_memory_high_watermark";
    public static final String DECIMAL_UNITS = "[kmgt]b";

    private static final long GIB = 1L << 30;
    private static final long UPSTREAM_WAL_BYTES = 512 * MIB;

    /** An idle one took 118 KiB. The rest is for a channel. */
    private static final long TLS_CONNECTION_BYTES = 160 << 10;

    private static final long PLAIN_CONNECTION_BYTES = 80 << 10;

    /** Idle connections alone must not raise the alarm of a node that starts with this. */
    private static final long EMPTY_NODE_BYTES = 128 * MIB;

    /** The Erlang VM of a probe, a hook or a health check. */
    private static final MemoryUse TOOLS = new MemoryUse("the CLI tools", 96 * MIB);

    /** Returns the computed settings. The user's replace them. */
    Map<String, String> limits() {
        Map<String, String> lines = new LinkedHashMap<>();
        if (Quantities.parseBytes(settings.resources().memory()) != null) {
            lines.put(TOTAL, available() / MIB + "MiB");
            if (walBytes() < UPSTREAM_WAL_BYTES) {
                lines.put(walPrefix() + "wal_max_size_bytes", Long.toString(walBytes()));
            }
            lines.put(CONNECTIONS, Long.toString(defaultConnections()));
        }
        Long disk = Quantities.parseBytes(settings.storageSize());
        // An absolute limit would take precedence over the user's relative one.
        if (disk != null && !custom().containsKey("disk_free_limit.relative")) {
            lines.put("disk_free_limit.absolute", Math.min(disk / 5, 2 * GIB) / MIB + "MiB");
        }
        return lines;
    }

    /**
     * Returns the prefix of the settings of the quorum queues' write-ahead log. Newer versions still accept the old prefix, but their quorum
     * queues ignore it. Source: rabbitmq/rabbitmq-server v4.3.0 rabbit_ra_systems.erl.
     */
    public String walPrefix() {
        Version version = settings.imageVersion();
        return version == null || version.isAtLeast(Version.of(4, 3, 0)) ? "quorum_queue." : "raft.";
    }

    /**
     * Quorum queues keep their write-ahead log in memory too, and its default alone would raise a small node's alarm. On 4.3.6, a node of
     * 1Gi took a backlog with a quarter of its memory. One of 512Mi blocked its publishers with a quarter, and did not with 32Mi.
     */
    private long walBytes() {
        return Math.min(memory() / 4, Math.max(16 * MIB, (memory() - 448 * MIB) / 2));
    }

    /** Returns 0 if the user has lifted the limit. */
    public long connections() {
        return custom().containsKey(CONNECTIONS)
                ? ConfigContract.number(custom().get(CONNECTIONS), 0)
                : defaultConnections();
    }

    /** Returns the memory that relative limits refer to. */
    public long total() {
        return total(custom(), available());
    }

    @Override
    public MemoryUse resident() {
        return watermark(custom(), available());
    }

    /** Returns the memory that a node with these settings uses before it blocks publishers. */
    public static MemoryUse watermark(Map<String, String> config, long defaultTotal) {
        return new MemoryUse(WATERMARK, 0)
                .orConfigured(
                        config.getOrDefault(WATERMARK + ".relative", "0.6"), total(config, defaultTotal), DECIMAL_UNITS)
                .orConfigured(config.get(WATERMARK + ".absolute"), 1, DECIMAL_UNITS);
    }

    @Override
    public List<MemoryUse> fullServer() {
        return List.of(resident(), new MemoryUse(CONNECTIONS, connections() * connectionBytes()), TOOLS);
    }

    private static long total(Map<String, String> config, long byDefault) {
        return new MemoryUse(TOTAL, byDefault)
                .orConfigured(config.get(TOTAL), 1, DECIMAL_UNITS)
                .bytes();
    }

    private long defaultConnections() {
        return ofConnections(memory(), resident().bytes()) / connectionBytes();
    }

    private static long ofConnections(long memory, long watermark) {
        long aboveAlarm = memory - watermark - TOOLS.bytes();
        long belowAlarm = watermark - EMPTY_NODE_BYTES;
        return Math.max(memory / 8, Math.min(aboveAlarm, belowAlarm));
    }

    private long connectionBytes() {
        return RabbitMqSecurityMode.of(settings.security()).clientTls().acceptsTls()
                ? TLS_CONNECTION_BYTES
                : PLAIN_CONNECTION_BYTES;
    }

    private long available() {
        return available(memory());
    }

    private static long available(long memory) {
        return memory - Math.min(memory / 5, 2 * GIB);
    }

    private long memory() {
        return MemoryUse.limit(settings);
    }

    private Map<String, String> custom() {
        return settings.options().sorted(RabbitMqOptions.CONFIG);
    }
}
