/**
 * What a change means for RabbitMQ: the verdicts, risks and steps of {@code plan}. Start with {@link RabbitMqPlan}.
 */
@NullMarked
package dev.statefulstack.internal.systems.rabbitmq.plan;

import org.jspecify.annotations.NullMarked;
