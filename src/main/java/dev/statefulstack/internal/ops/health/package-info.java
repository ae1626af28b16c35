/**
 * The types in which a system describes its health checks, roles, clients and recovery. The descriptions are in each system's
 * folder {@code ops}. Start with {@link SystemOps}.
 */
@NullMarked
package dev.statefulstack.internal.ops.health;

import org.jspecify.annotations.NullMarked;
