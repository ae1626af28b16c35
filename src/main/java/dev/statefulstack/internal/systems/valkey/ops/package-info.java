/**
 * How commands work with a running Valkey or Redis: health checks, roles, clients, and the steps that replace a member. Start
 * with {@link ValkeyOps}.
 */
@NullMarked
package dev.statefulstack.internal.systems.valkey.ops;

import org.jspecify.annotations.NullMarked;
