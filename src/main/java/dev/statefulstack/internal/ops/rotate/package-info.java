/**
 * Rotates credentials and renews certificates in running servers, for {@code secrets --rotate} and {@code --renew}. Start with
 * {@link Rotate}.
 */
@NullMarked
package dev.statefulstack.internal.ops.rotate;

import org.jspecify.annotations.NullMarked;
