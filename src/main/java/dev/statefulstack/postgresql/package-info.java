/**
 * The API for PostgreSQL. Start with {@link dev.statefulstack.postgresql.PostgreSqlStack}. The rest is in
 * {@code internal.systems.postgresql}.
 */
@NullMarked
package dev.statefulstack.postgresql;

import org.jspecify.annotations.NullMarked;
