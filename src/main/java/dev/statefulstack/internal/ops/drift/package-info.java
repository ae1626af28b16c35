/** Finds where the servers and PVCs of running stacks differ from their declarations. Start with {@link Drift}. */
@NullMarked
package dev.statefulstack.internal.ops.drift;

import org.jspecify.annotations.NullMarked;
