/**
 * Rotates credentials and renews certificates.
 */
@NullMarked
package dev.statefulstack.internal.ops.rotate;

import org.jspecify.annotations.NullMarked;
