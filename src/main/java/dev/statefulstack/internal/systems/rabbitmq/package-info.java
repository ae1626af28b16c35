/**
 * Generates the manifests for RabbitMQ: its options, validators, configuration, logins, backups and alerts. The folders below
 * use its facts. Start with {@link RabbitMq}.
 */
@NullMarked
package dev.statefulstack.internal.systems.rabbitmq;

import org.jspecify.annotations.NullMarked;
