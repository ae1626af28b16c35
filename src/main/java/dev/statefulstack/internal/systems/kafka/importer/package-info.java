/** What {@code import} reads from manifests that run Apache Kafka. Start with {@link KafkaImport}. */
@NullMarked
package dev.statefulstack.internal.systems.kafka.importer;

import org.jspecify.annotations.NullMarked;
