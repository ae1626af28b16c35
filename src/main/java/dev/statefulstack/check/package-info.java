/** The findings that stacks and {@code lint} return. Start with {@link dev.statefulstack.check.Finding}. */
@NullMarked
package dev.statefulstack.check;

import org.jspecify.annotations.NullMarked;
