/** What {@code import} reads from manifests that run RabbitMQ. Start with {@link RabbitMqImport}. */
@NullMarked
package dev.statefulstack.internal.systems.rabbitmq.importer;

import org.jspecify.annotations.NullMarked;
