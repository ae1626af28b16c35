/**
 * How commands work with a running Apache Kafka: health checks, roles, clients, and the steps that replace a member. Start with
 * {@link KafkaOps}.
 */
@NullMarked
package dev.statefulstack.internal.systems.kafka.ops;

import org.jspecify.annotations.NullMarked;
