/**
 * The facts and the generation of PostgreSQL that its stack shares with the folders {@code lint}, {@code plan} and {@code ops}.
 * Start with {@link PostgreSql}.
 */
@NullMarked
package dev.statefulstack.internal.systems.postgresql;

import org.jspecify.annotations.NullMarked;
