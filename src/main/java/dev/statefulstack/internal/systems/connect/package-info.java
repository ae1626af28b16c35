/**
 * The facts and the generation of Kafka Connect that its stack shares with the folders {@code lint}, {@code plan} and
 * {@code ops}. Start with {@link KafkaConnect}.
 */
@NullMarked
package dev.statefulstack.internal.systems.connect;

import org.jspecify.annotations.NullMarked;
