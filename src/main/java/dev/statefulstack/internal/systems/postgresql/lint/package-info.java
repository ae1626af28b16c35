/**
 * The checks of manifests that run PostgreSQL, for {@code lint} and for generation. Start with {@link PostgreSqlLint}.
 */
@NullMarked
package dev.statefulstack.internal.systems.postgresql.lint;

import org.jspecify.annotations.NullMarked;
