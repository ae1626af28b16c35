/**
 * The API for Apache Kafka. Start with {@link dev.statefulstack.kafka.KafkaStack}. The rest is in
 * {@code internal.systems.kafka}.
 */
@NullMarked
package dev.statefulstack.kafka;

import org.jspecify.annotations.NullMarked;
