/** Rotates credentials, and brings renewed certificates into running servers. Start with {@link Rotate}. */
@NullMarked
package dev.statefulstack.internal.ops.rotate;

import org.jspecify.annotations.NullMarked;
