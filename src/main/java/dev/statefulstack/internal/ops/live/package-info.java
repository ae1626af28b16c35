/**
 * Finds running stacks by their labels, and asks their members for their roles. It changes nothing. Start with
 * {@link LiveStacks}.
 */
@NullMarked
package dev.statefulstack.internal.ops.live;

import org.jspecify.annotations.NullMarked;
