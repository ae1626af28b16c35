package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.MemoryUse;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.systems.kafka.lint.HeapCheck;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.plan.Port;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Divides a broker's memory and cores. Records are in the page cache, which the kernel can reclaim. */
public record KafkaSizing(Settings settings) implements Sizing {
    /** At this limit, new clients wait. The listener of the other brokers, the probes and the tools still accepts connections. */
    public static final String CONNECTIONS = "max.connections";

    private static final String CLEANER_BUFFER = "log.cleaner.dedupe.buffer.size";

    /** Three buffers for one TLS record each, and the session. */
    private static final long TLS_CONNECTION_BYTES = 64 << 10;

    private static final long PLAIN_CONNECTION_BYTES = 8 << 10;

    /**
     * A follower that catches up fetches this much of each partition in turn. From the turn in which it reaches a partition's end,
     * writes with acks=all wait for its next one, for up to replica.lag.time.max.ms. A larger batch is still fetched. Source:
     * apache/kafka Partition.scala, maybeIncrementLeaderHW.
     */
    private static final long REPLICA_FETCH_BYTES = 256 << 10;

    /** Returns the computed settings, without those that the user sets. */
    Map<String, String> ofBrokers() {
        Map<String, String> config = new TreeMap<>();
        putIfAbove(0, config, CONNECTIONS, defaultConnections());
        putIfAbove(0, config, "replica.fetch.max.bytes", REPLICA_FETCH_BYTES);
        // After a crash, a broker does nothing but read its unflushed segments.
        putIfAbove(2, config, "num.recovery.threads.per.data.dir", settings.wholeCores());
        return config;
    }

    private void putIfAbove(long upstream, Map<String, String> config, String key, long value) {
        if (value > upstream && KafkaConfig.custom(settings, key) == null) {
            config.put(key, Long.toString(value));
        }
    }

    public long connections() {
        return ConfigContract.number(KafkaConfig.custom(settings, CONNECTIONS), defaultConnections());
    }

    private long defaultConnections() {
        return resident().bytes() / 2 / connectionBytes();
    }

    private long connectionBytes() {
        for (Listener listener : Listener.all(settings)) {
            if (listener.port().role() != Port.Role.PEER && listener.security().secret() != null) {
                return TLS_CONNECTION_BYTES;
            }
        }
        return PLAIN_CONNECTION_BYTES;
    }

    @Override
    public MemoryUse resident() {
        String heap = settings.options().find(KafkaOptions.HEAP);
        return MemoryUse.ofHeap(
                heap == null ? MemoryUse.limit(settings) / 2 : Objects.requireNonNull(Quantities.parseBytes(heap)));
    }

    @Override
    public List<MemoryUse> fullServer() {
        return List.of(resident(), JVM);
    }

    @Override
    public List<MemoryUse> fullHeap() {
        return List.of(
                new MemoryUse(CONNECTIONS, connections() * connectionBytes()),
                new MemoryUse(CLEANER_BUFFER, 128 * MIB)
                        .orConfigured(KafkaConfig.custom(settings, CLEANER_BUFFER), 1, ""),
                new MemoryUse("metadata and requests", 96 * MIB));
    }

    @Override
    public List<Rule> ownRules() {
        return List.of(HeapCheck.HEAP_OVER_MEMORY, KafkaValidator.HEAP_LARGE, KafkaValidator.HEAP_SMALL);
    }
}
