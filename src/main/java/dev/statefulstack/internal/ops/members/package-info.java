/**
 * Moves a stack's primary and its data: {@code switchover}, {@code replace} and {@code rebalance}.
 */
@NullMarked
package dev.statefulstack.internal.ops.members;

import org.jspecify.annotations.NullMarked;
