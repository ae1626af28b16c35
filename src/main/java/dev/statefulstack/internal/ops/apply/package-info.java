/**
 * The command {@code apply}: decides what new manifests mean for unfinished operations, and runs the steps of the plan. Start
 * with {@link Apply}.
 */
@NullMarked
package dev.statefulstack.internal.ops.apply;

import org.jspecify.annotations.NullMarked;
