package dev.statefulstack.kafka;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A Kafka topic.
 *
 * @param replicationFactor its own, or else the cluster's default
 * @param config the settings of {@link KafkaStack#topicConfig}, sorted by key
 */
public record DeclaredTopic(String name, int partitions, int replicationFactor, Map<String, String> config) {
    public DeclaredTopic {
        config = Collections.unmodifiableMap(new TreeMap<>(config));
    }
}
