/** Parses and formats single values, one class for each, such as {@link Quantities} and {@link ImageReference}. */
@NullMarked
package dev.statefulstack.internal.text.values;

import org.jspecify.annotations.NullMarked;
