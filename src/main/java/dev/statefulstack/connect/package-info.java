/**
 * The API for Kafka Connect. Start with {@link dev.statefulstack.connect.KafkaConnectStack}. The rest is in
 * {@code internal.systems.connect}.
 */
@NullMarked
package dev.statefulstack.connect;

import org.jspecify.annotations.NullMarked;
