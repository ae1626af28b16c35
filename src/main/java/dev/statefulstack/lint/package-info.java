/**
 * The API of {@code lint}, which checks any YAML. Start with {@link dev.statefulstack.lint.Lint}. The checks are in
 * {@code internal.lint}.
 */
@NullMarked
package dev.statefulstack.lint;

import org.jspecify.annotations.NullMarked;
