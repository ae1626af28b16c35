/**
 * The facts and the generation of RabbitMQ that its stack shares with the folders {@code lint}, {@code plan} and {@code ops}.
 * Start with {@link RabbitMq}.
 */
@NullMarked
package dev.statefulstack.internal.systems.rabbitmq;

import org.jspecify.annotations.NullMarked;
