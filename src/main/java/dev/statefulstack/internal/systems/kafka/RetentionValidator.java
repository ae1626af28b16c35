package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.Map;
import java.util.Objects;

/** Checks that the declared topics fit the brokers' volumes when they have reached their {@code retention.bytes}. */
public final class RetentionValidator extends ChecksBase {
    private static final Rule TOO_LARGE = Rule.warning(
            "kafka-retention-exceeds-volume",
            "retention.bytes applies to each replica of each partition, and a broker exits when its volume is full",
            "Apache Kafka documentation: topic configs");

    private static final long DEFAULT_SEGMENT_BYTES = 1L << 30;
    private static final double USABLE = 0.9;

    private final Map<String, String> brokers;

    RetentionValidator(Settings settings, Report report) {
        super(settings, report);
        brokers = settings.options().sorted(KafkaOptions.CONFIG);
    }

    void run(Declarations declared) {
        Setting<?> storage = settings.storageSetting();
        Long volume = storage == null || storage.value() == null ? null : Quantities.parseBytes(settings.storageSize());
        if (volume == null
                || declared.topics().isEmpty()
                || settings.options().find(KafkaOptions.SMALL_TOPICS) != null) {
            return;
        }
        KafkaReplication defaults = KafkaReplication.of(settings);
        Setting<?> largest = null;
        double most = 0;
        double sum = 0;
        for (Setting<KafkaOptions.Topic> call : TopicOwners.topics(settings.options())) {
            KafkaOptions.Topic topic = call.get();
            double replicas =
                    (double) topic.partitions() * Objects.requireNonNullElse(topic.factor(), defaults.factor());
            double onBroker = replicas / Math.max(1, defaults.brokers());
            double bytes = (double) bytesOfReplica(declared.config(topic.name()));
            sum += onBroker * bytes;
            // A replica cannot be divided between brokers.
            if (Math.ceil(onBroker) * bytes > most) {
                most = Math.ceil(onBroker) * bytes;
                largest = call;
            }
        }
        double needed = Math.max(sum, most);
        if (needed > (double) volume * USABLE) {
            add(
                    TOO_LARGE,
                    largest,
                    "the topics can keep " + gibibytes(needed) + " on a broker, of which this topic has "
                            + gibibytes(most) + ", and the volume has " + settings.storageSize(),
                    "call .storage(\"" + gibibytes(needed / USABLE)
                            + "\"), add brokers, or lower retention.bytes and segment.bytes with .topicConfig");
        }
    }

    /** Returns 0 unless a size limits the replica. Kafka deletes a segment only if the rest still has {@code retention.bytes}. */
    private long bytesOfReplica(Map<String, String> topic) {
        long retained = ConfigContract.number(setting(topic, TopicKeys.RETENTION_BYTES), 0);
        boolean isLimited = retained > 0
                && !setting(topic, TopicKeys.CLEANUP).equals("compact")
                && !"true".equals(topic.get("remote.storage.enable"));
        return isLimited ? retained + ConfigContract.number(setting(topic, "segment.bytes"), DEFAULT_SEGMENT_BYTES) : 0;
    }

    private String setting(Map<String, String> topic, String key) {
        return topic.getOrDefault(key, brokers.getOrDefault("log." + key, "")).strip();
    }

    private static String gibibytes(double bytes) {
        return (long) Math.ceil(bytes / (1 << 30)) + "Gi";
    }
}
