/**
 * Generates the manifests for Kafka Connect: its options, validators, configuration, logins, backups and alerts. The folders
 * below use its facts. Start with {@link KafkaConnect}.
 */
@NullMarked
package dev.statefulstack.internal.systems.connect;

import org.jspecify.annotations.NullMarked;
