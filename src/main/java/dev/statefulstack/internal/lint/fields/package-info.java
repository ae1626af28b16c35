/** A copy of the API server's validation of kinds and fields. Start with {@link FieldTable}. */
@NullMarked
package dev.statefulstack.internal.lint.fields;

import org.jspecify.annotations.NullMarked;
