/**
 * Replaces the pods of stacks one at a time, for {@code apply}, {@code restart} and rotations.
 */
@NullMarked
package dev.statefulstack.internal.ops.rollout;

import org.jspecify.annotations.NullMarked;
