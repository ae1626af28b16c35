package dev.statefulstack.internal.systems.valkey;

import dev.statefulstack.internal.generate.MemoryUse;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Resources;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Divides a server's memory, so that a full one survives a resync. A fork can copy every page of the data, and {@code maxmemory} counts
 * neither that copy, nor the writes that wait for the replica, nor the buffers of TLS.
 */
public record ValkeySizing(Settings settings) implements Sizing {
    /** The smallest round size that holds 600 MiB of data and upstream's number of clients. */
    public static final String DEFAULT_MEMORY = "2Gi";

    public static final String MAXMEMORY = "maxmemory";
    public static final String MAXCLIENTS = "maxclients";
    static final String BUFFER_LIMIT = "client-output-buffer-limit";
    public static final String SENTINEL = "sentinel";

    private static final long UPSTREAM_CLIENTS = 10_000;

    /** Measured with idle connections. */
    private static final long TLS_CONNECTION_BYTES = 48 << 10;

    private static final long PLAIN_CONNECTION_BYTES = 10 << 10;

    /** Returns the computed directives. The user's replace them. */
    Map<String, String> directives() {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put(MAXMEMORY, Long.toString(defaultData()));
        lines.put(MAXCLIENTS, Long.toString(clientsIn(ofConnections())));
        if (settings.replicas() > 1) {
            // Upstream's soft limit cuts off every resync that takes over a minute under writes.
            lines.put(BUFFER_LIMIT, "replica " + ofReplicas() + " 0 0");
            lines.put("repl-backlog-size", Long.toString(memory() / 128));
        }
        return lines;
    }

    /** Returns {@code maxmemory}, which may be the user's. */
    @Override
    public MemoryUse resident() {
        return size(MAXMEMORY, defaultData(), custom(MAXMEMORY));
    }

    @Override
    public List<MemoryUse> fullServer() {
        return List.of(
                resident(),
                new MemoryUse("its copy in a fork", forks() ? resident().bytes() : 0),
                size(BUFFER_LIMIT, settings.replicas() > 1 ? ofReplicas() : 0, customBuffer()),
                new MemoryUse(MAXCLIENTS, clientsIn(ofConnections()) * connectionBytes())
                        .orConfigured(custom(MAXCLIENTS), connectionBytes(), ""),
                new MemoryUse("the process", ofProcess()));
    }

    @Override
    public List<MemoryUse> fullVolume() {
        return settings.options().find(ValkeyOptions.WITHOUT_DISK) == null
                ? List.of(
                        resident(),
                        new MemoryUse("its copy during a rewrite", resident().bytes()))
                : List.of();
    }

    /** It does not follow the servers' memory, so that a change of that restarts no Sentinel. */
    public String sentinelMemory() {
        return settings.helperResources(SENTINEL).map(Resources::memory).orElse("128Mi");
    }

    long sentinelBytes() {
        return Objects.requireNonNull(Quantities.parseBytes(sentinelMemory()));
    }

    long sentinelClients() {
        long memory = sentinelBytes();
        return Math.max(memory / 4, memory - 24 * MIB) / connectionBytes();
    }

    /** Reads a size of the configuration file. */
    public static MemoryUse size(String directive, long byDefault, @Nullable String value) {
        return new MemoryUse(directive, byDefault)
                .orConfigured(value == null ? null : value.replaceAll("[\"']", ""), 1, "[kmg]");
    }

    /** Neither TLS nor further replicas of a server with a volume change it, so they lower no capacity. */
    private long defaultData() {
        long spare = memory() - ofProcess() - ofConnections();
        return Math.max(memory() / 8, forks() ? (spare - ofReplicas()) / 2 : Math.min(spare, memory() * 6 / 10));
    }

    private boolean forks() {
        return settings.replicas() > 1
                || settings.options().find(ValkeyOptions.WITHOUT_DISK) == null
                || custom("save") != null
                || custom("appendonly") != null;
    }

    /** The program, the scripts, and the page tables and the allocator's metadata, which grow with the data. */
    private long ofProcess() {
        return 16 * MIB + memory() / 50;
    }

    /** All replicas share one buffer. */
    private long ofReplicas() {
        return memory() / 8;
    }

    /** A small server spends an eighth. The share then rises, so that the default size admits all clients. */
    private long ofConnections() {
        return Math.min(UPSTREAM_CLIENTS * TLS_CONNECTION_BYTES, Math.max(memory() / 8, memory() / 2 - 512 * MIB));
    }

    private long clientsIn(long bytes) {
        return Math.min(UPSTREAM_CLIENTS, bytes / connectionBytes());
    }

    private long connectionBytes() {
        return ValkeySecurityMode.of(settings.security()).hasTls() ? TLS_CONNECTION_BYTES : PLAIN_CONNECTION_BYTES;
    }

    private long memory() {
        return MemoryUse.limit(settings);
    }

    private @Nullable String custom(String directive) {
        return settings.options().sorted(ValkeyOptions.CONFIG).get(directive);
    }

    /** Returns the user's hard limit for replicas, or null. */
    @Nullable
    private String customBuffer() {
        String limit = null;
        for (KeyValue line : settings.options().values(ValkeyOptions.CONFIG)) {
            String[] words = line.value().strip().split("\\s+", -1);
            if (line.key().equals(BUFFER_LIMIT) && words.length > 1 && words[0].matches("(?i)replica|slave")) {
                limit = words[1];
            }
        }
        return limit;
    }
}
