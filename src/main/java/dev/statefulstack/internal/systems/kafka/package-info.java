/**
 * The facts and the generation of Apache Kafka that its stack shares with the folders {@code lint}, {@code plan} and
 * {@code ops}. Start with {@link Kafka}.
 */
@NullMarked
package dev.statefulstack.internal.systems.kafka;

import org.jspecify.annotations.NullMarked;
