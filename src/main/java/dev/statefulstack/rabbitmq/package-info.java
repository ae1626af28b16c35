/**
 * The API for RabbitMQ. Start with {@link dev.statefulstack.rabbitmq.RabbitMqStack}. The rest is in
 * {@code internal.systems.rabbitmq}.
 */
@NullMarked
package dev.statefulstack.rabbitmq;

import org.jspecify.annotations.NullMarked;
