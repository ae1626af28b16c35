/**
 * Checks the names and values of a server's settings against {@code src/main/texts/settings}. Start with
 * {@link ServerSettings}.
 */
@NullMarked
package dev.statefulstack.internal.lint.settings;

import org.jspecify.annotations.NullMarked;
