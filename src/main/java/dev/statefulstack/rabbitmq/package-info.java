/** The RabbitMQ stack, with its manifest checks, change plans and diagnostics. */
@NullMarked
package dev.statefulstack.rabbitmq;

import org.jspecify.annotations.NullMarked;
