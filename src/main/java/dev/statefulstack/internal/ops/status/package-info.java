/** The command {@code status}, as text and as JSON. It changes nothing. Start with {@link Status}. */
@NullMarked
package dev.statefulstack.internal.ops.status;

import org.jspecify.annotations.NullMarked;
