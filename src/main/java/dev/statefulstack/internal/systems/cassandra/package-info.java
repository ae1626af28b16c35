/**
 * The facts and the generation of Apache Cassandra that its stack shares with the folders {@code lint}, {@code plan} and
 * {@code ops}. Start with {@link Cassandra}.
 */
@NullMarked
package dev.statefulstack.internal.systems.cassandra;

import org.jspecify.annotations.NullMarked;
