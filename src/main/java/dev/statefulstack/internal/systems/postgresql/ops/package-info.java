/**
 * How commands work with a running PostgreSQL: health checks, roles, clients, and the steps that replace a member. Start with
 * {@link PostgreSqlOps}.
 * {@link PostgreSqlLogs} has the log messages for {@code doctor}.
 */
@NullMarked
package dev.statefulstack.internal.systems.postgresql.ops;

import org.jspecify.annotations.NullMarked;
