/**
 * The API for Kafka Connect, and the generation that nothing else needs. Start with
 * {@link dev.statefulstack.connect.KafkaConnectStack}. The rest is in {@code internal.systems.connect}.
 */
@NullMarked
package dev.statefulstack.connect;

import org.jspecify.annotations.NullMarked;
