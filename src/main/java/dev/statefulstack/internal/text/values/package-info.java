/** Parses and formats single values, such as names, quantities, versions and image references, and fills in templates. */
@NullMarked
package dev.statefulstack.internal.text.values;

import org.jspecify.annotations.NullMarked;
