/**
 * Generates the manifests for Apache Kafka: its options, validators, configuration, logins, backups and alerts. The folders
 * below use its facts. Start with {@link Kafka}.
 */
@NullMarked
package dev.statefulstack.internal.systems.kafka;

import org.jspecify.annotations.NullMarked;
