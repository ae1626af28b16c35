/** The command {@code switchover}: moves a primary or leader to another member. Start with {@link Switchover}. */
@NullMarked
package dev.statefulstack.internal.ops.switchover;

import org.jspecify.annotations.NullMarked;
