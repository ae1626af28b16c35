/**
 * The API for RabbitMQ, and the generation that nothing else needs. Start with
 * {@link dev.statefulstack.rabbitmq.RabbitMqStack}. The rest is in {@code internal.systems.rabbitmq}.
 */
@NullMarked
package dev.statefulstack.rabbitmq;

import org.jspecify.annotations.NullMarked;
