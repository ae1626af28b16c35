/**
 * Runs the steps of a plan against a cluster. {@link dev.statefulstack.internal.ops.apply.Apply} is the entry point.
 */
@NullMarked
package dev.statefulstack.internal.ops.apply;

import org.jspecify.annotations.NullMarked;
