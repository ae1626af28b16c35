package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.systems.kafka.DeclaredTopics;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Derives the limits of a connector's producer and fetches from the largest record that Kafka accepts, and from the workers' heap. */
final class RecordSizes {
    /** By default, Debezium limits its queue only by the number of rows. */
    static final String QUEUE = "max.queue.size.in.bytes";

    /** The producer's default for {@code buffer.memory}. */
    static final long DEFAULT_BUFFER = 32L << 20;

    /** A source can have topics that nobody has declared, and compressed records above its limit. The target's topic decides. */
    private static final long MIRRORED_RECORD = 16L << 20;

    private final Settings settings;
    private final Map<String, String> worker;
    private final long record;
    private final long memory;

    RecordSizes(Settings settings) {
        this.settings = settings;
        worker = settings.options().sorted(ConnectOptions.CONFIG);
        record = ConnectOptions.kafka(settings).stream()
                .findFirst()
                .map(kafka -> new DeclaredTopics(kafka.server()).largestRecord())
                .orElse(DeclaredTopics.DEFAULT_RECORD_BYTES);
        memory = Objects.requireNonNullElse(
                Quantities.parseBytes(settings.resources().memory()), 0L);
    }

    /** Returns the overrides of a source connector; none if the producer's defaults fit. */
    Map<String, String> ofProducer() {
        return record > DeclaredTopics.DEFAULT_RECORD_BYTES ? ofProducer(record) : new TreeMap<>();
    }

    /** Each capture ignores the others, so that a new one restarts none of them. */
    Map<String, String> ofCapture() {
        Map<String, String> all = ofProducer();
        all.put(QUEUE, Long.toString(memory / 64));
        // A snapshot holds this many rows at once. At their largest, they fill a quarter of the heap. The upper limits
        // are Debezium's defaults.
        long rows = Math.max(1, memory / 8 / Math.max(1, record));
        all.put("snapshot.fetch.size", Long.toString(Math.min(rows, 10_240)));
        all.put("incremental.snapshot.chunk.size", Long.toString(Math.min(rows, 1024)));
        return all;
    }

    Map<String, String> ofMirror() {
        Map<String, String> all = ofProducer(Mirror.sources(settings).stream()
                .mapToLong(source -> new DeclaredTopics(source.server()).largestRecord())
                .reduce(Math.max(record, MIRRORED_RECORD), Math::max));
        // MirrorMaker decompresses, so the target would need several times the source's space. The wait fills the
        // batches.
        override(all, "compression.type", "zstd");
        override(all, "linger.ms", "50");
        // The default is 50 MiB from each broker at once. A larger record still arrives.
        all.put("source.consumer.fetch.max.bytes", Long.toString(Math.min(memory / 256, 50L << 20)));
        return all;
    }

    private Map<String, String> ofProducer(long largest) {
        Map<String, String> all = new TreeMap<>();
        override(all, "max.request.size", Long.toString(Math.min(largest, Integer.MAX_VALUE)));
        if (largest > DEFAULT_BUFFER) {
            override(all, "buffer.memory", Long.toString(largest));
        }
        return all;
    }

    /** The workers' own value wins, and their policy can forbid overrides. */
    private void override(Map<String, String> connector, String key, String value) {
        if (!worker.containsKey("producer." + key)
                && worker.getOrDefault("connector.client.config.override.policy", "All")
                        .matches("All|.*AllConnector.*")) {
            connector.put("producer.override." + key, value);
        }
    }
}
