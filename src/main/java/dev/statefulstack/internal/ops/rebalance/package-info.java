/** The command {@code rebalance}, in {@link Rebalance}. The system's folder {@code ops} says how its data moves. */
@NullMarked
package dev.statefulstack.internal.ops.rebalance;

import org.jspecify.annotations.NullMarked;
