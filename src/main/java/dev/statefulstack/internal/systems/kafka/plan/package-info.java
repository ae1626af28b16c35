/**
 * What a change means for Apache Kafka: the verdicts, risks and steps of {@code plan}. Start with {@link KafkaPlan}.
 */
@NullMarked
package dev.statefulstack.internal.systems.kafka.plan;

import org.jspecify.annotations.NullMarked;
