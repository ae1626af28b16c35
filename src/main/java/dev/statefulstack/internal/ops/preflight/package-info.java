/**
 * Finds before a procedure's first write what would stop it halfway.
 */
@NullMarked
package dev.statefulstack.internal.ops.preflight;

import org.jspecify.annotations.NullMarked;
