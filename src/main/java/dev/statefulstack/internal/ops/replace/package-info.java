/**
 * The command {@code replace}, and the volume moves of {@code apply}: a member gets new volumes, and its data from the others.
 * Start with {@link Replace}.
 */
@NullMarked
package dev.statefulstack.internal.ops.replace;

import org.jspecify.annotations.NullMarked;
