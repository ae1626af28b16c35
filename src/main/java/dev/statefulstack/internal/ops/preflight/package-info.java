/**
 * Finds before a procedure's first write what would stop it halfway: permissions, quotas, volumes and NetworkPolicies. Start
 * with {@link Preflight}.
 */
@NullMarked
package dev.statefulstack.internal.ops.preflight;

import org.jspecify.annotations.NullMarked;
