package dev.statefulstack.kafka;

import dev.statefulstack.internal.systems.kafka.KafkaDistribution;

/**
 * Declares the family and version of a custom Kafka image that cannot be recognised by its name and tag.
 *
 * <pre>
 * {@code .image("registry.example.com/base/broker@sha256:...", KafkaImage.apache("4.4.0"))
 * }</pre>
 */
public final class KafkaImage {
    final KafkaDistribution value;

    KafkaImage(KafkaDistribution value) {
        this.value = value;
    }

    /**
     * Declares that the image is compatible with {@code apache/kafka}.
     *
     * @param version the Kafka version, such as {@code 4.4.0}
     */
    public static KafkaImage apache(String version) {
        return new KafkaImage(KafkaDistribution.apache(version));
    }

    /**
     * Declares that the image is compatible with {@code confluentinc/cp-kafka}.
     *
     * @param version the Confluent Platform version, such as {@code 7.6.0}
     */
    public static KafkaImage confluent(String version) {
        return new KafkaImage(KafkaDistribution.confluent(version));
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
