/**
 * The checks of manifests that run RabbitMQ, for {@code lint} and for generation. Start with {@link RabbitMqLint}.
 */
@NullMarked
package dev.statefulstack.internal.systems.rabbitmq.lint;

import org.jspecify.annotations.NullMarked;
