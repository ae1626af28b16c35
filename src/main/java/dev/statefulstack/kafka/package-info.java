/**
 * The API for Apache Kafka, and the generation that nothing else needs. Start with {@link dev.statefulstack.kafka.KafkaStack}.
 * The rest is in {@code internal.systems.kafka}.
 */
@NullMarked
package dev.statefulstack.kafka;

import org.jspecify.annotations.NullMarked;
