/**
 * Finds the fields in which two versions of an object differ, allowing for what the API server adds. Start with
 * {@link Comparison}.
 */
@NullMarked
package dev.statefulstack.internal.plan.diff;

import org.jspecify.annotations.NullMarked;
