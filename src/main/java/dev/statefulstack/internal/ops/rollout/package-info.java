/**
 * The command {@code restart}, and the rollouts of {@code apply} and rotations: replaces pods one at a time. Start with
 * {@link Roller}.
 */
@NullMarked
package dev.statefulstack.internal.ops.rollout;

import org.jspecify.annotations.NullMarked;
