package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.MemoryUse;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.systems.cassandra.lint.NodeCheck;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Divides a node's memory. Cassandra derives the limits of its memtables, caches and requests from the heap. */
public record CassandraSizing(Settings settings) implements Sizing {
    public static final String CONNECTIONS = "native_transport_max_concurrent_connections";

    private static final String MEMTABLES = "memtable_heap_space";

    /** With TLS. */
    private static final long CONNECTION_BYTES = 64 << 10;

    long defaultConnections() {
        return resident().bytes() / 4 / CONNECTION_BYTES;
    }

    /** Returns 0 if the user has lifted the limit. */
    public long connections() {
        return custom(CONNECTIONS) == null ? defaultConnections() : ConfigContract.number(custom(CONNECTIONS), 0);
    }

    @Override
    public MemoryUse resident() {
        return MemoryUse.ofHeap(Memory.of(settings).heap() * MIB);
    }

    @Override
    public List<MemoryUse> fullServer() {
        return List.of(
                resident(), new MemoryUse("direct buffers", Memory.of(settings).direct() * MIB), JVM);
    }

    @Override
    public List<MemoryUse> fullHeap() {
        long heap = resident().bytes();
        return List.of(
                new MemoryUse(CONNECTIONS, connections() * CONNECTION_BYTES),
                new MemoryUse(MEMTABLES, heap / 4).orConfigured(custom(MEMTABLES), MIB, ""),
                new MemoryUse("requests, caches and repairs", heap / 4));
    }

    @Override
    public List<Rule> ownRules() {
        return List.of(NodeCheck.HEAP_OVER_LIMIT, CassandraValidator.MEMORY_SMALL, CassandraValidator.MEMORY_TOO_SMALL);
    }

    private @Nullable String custom(String key) {
        return settings.options().sorted(CassandraOptions.CONFIG).get(key);
    }
}
