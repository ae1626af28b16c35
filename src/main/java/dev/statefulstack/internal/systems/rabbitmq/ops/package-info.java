/**
 * How commands work with a running RabbitMQ: health checks, roles, clients, and the steps that replace a member. Start with
 * {@link RabbitMqOps}.
 */
@NullMarked
package dev.statefulstack.internal.systems.rabbitmq.ops;

import org.jspecify.annotations.NullMarked;
