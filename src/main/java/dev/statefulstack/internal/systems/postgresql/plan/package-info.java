/**
 * What a change means for PostgreSQL: the verdicts, risks and steps of {@code plan}. Start with {@link PostgreSqlPlan}.
 */
@NullMarked
package dev.statefulstack.internal.systems.postgresql.plan;

import org.jspecify.annotations.NullMarked;
