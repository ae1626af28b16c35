package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** What a valid Kafka stack declares about its topics, for the workers that read and write them. */
public final class DeclaredTopics {
    /** The default of {@code message.max.bytes}. */
    public static final long DEFAULT_RECORD_BYTES = 1_048_588;

    private static final String RECORD_BYTES = "max.message.bytes";

    private final Settings settings;
    private final Declarations declared;
    private final Map<String, String> brokers = new HashMap<>();

    public DeclaredTopics(Settings kafka) {
        settings = kafka;
        declared = Declarations.of(kafka);
    }

    public Set<String> names() {
        return declared.topics().keySet();
    }

    public int brokers() {
        return KafkaReplication.of(settings).brokers();
    }

    /** Returns the size of the largest record that the brokers or a topic accept. */
    public long largestRecord() {
        return names().stream().mapToLong(this::recordBytes).reduce(recordBytes(""), Math::max);
    }

    /** Whether ACLs limit a login to its own topics and its grants. */
    public boolean hasAcls() {
        return KafkaState.authenticates(settings) && KafkaState.hasAuthorizer(settings);
    }

    /** Describes in what a topic that is declared here would keep or accept less than in the source; empty for nothing. */
    public List<String> lossesSince(DeclaredTopics source, String topic) {
        KafkaOptions.Topic original = source.declared.topics().get(topic);
        // The source may not have the topic, so only what both inherit is compared.
        if (original == null && !declared.config(topic).isEmpty()) {
            return List.of();
        }
        Retention own = retention(topic);
        Retention before = source.retention(topic);
        List<String> losses = own.policy().equals(before.policy())
                ? own.lossesSince(before)
                : new ArrayList<>(List.of(TopicKeys.CLEANUP + " " + before.policy() + " -> " + own.policy()));
        if (recordBytes(topic) < source.recordBytes(topic)) {
            losses.add(RECORD_BYTES + " " + source.recordBytes(topic) + " -> " + recordBytes(topic));
        }
        int partitions = Objects.requireNonNull(declared.topics().get(topic)).partitions();
        if (original != null && original.partitions() != partitions) {
            losses.add("partitions " + original.partitions() + " -> " + partitions);
        }
        return losses;
    }

    private Retention retention(String topic) {
        return Retention.of(declared.config(topic), this::ofBrokers);
    }

    private long recordBytes(String topic) {
        return ConfigContract.number(
                declared.config(topic).getOrDefault(RECORD_BYTES, ofBrokers("message.max.bytes")),
                DEFAULT_RECORD_BYTES);
    }

    private String ofBrokers(String key) {
        return brokers.computeIfAbsent(
                key,
                first -> Objects.requireNonNullElse(KafkaConfig.custom(settings, key), "")
                        .strip());
    }
}
