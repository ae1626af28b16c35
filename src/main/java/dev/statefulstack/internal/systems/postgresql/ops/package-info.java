/**
 * How commands work with a running PostgreSQL: health checks, roles, clients, and the steps that replace a member. Start with
 * {@link PostgreSqlOps}.
 */
@NullMarked
package dev.statefulstack.internal.systems.postgresql.ops;

import org.jspecify.annotations.NullMarked;
