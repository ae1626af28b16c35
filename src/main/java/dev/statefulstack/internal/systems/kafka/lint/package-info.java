/**
 * The checks of manifests that run Apache Kafka, for {@code lint} and for generation. Start with {@link KafkaLint}.
 */
@NullMarked
package dev.statefulstack.internal.systems.kafka.lint;

import org.jspecify.annotations.NullMarked;
