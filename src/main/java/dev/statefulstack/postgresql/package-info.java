/**
 * The API for PostgreSQL, and the generation that nothing else needs. Start with
 * {@link dev.statefulstack.postgresql.PostgreSqlStack}. The rest is in {@code internal.systems.postgresql}.
 */
@NullMarked
package dev.statefulstack.postgresql;

import org.jspecify.annotations.NullMarked;
