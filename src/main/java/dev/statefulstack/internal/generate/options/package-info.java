/**
 * Records a user's calls with their lines, and reads them back as settings. Start with {@link Options}, and then read
 * {@link Settings}.
 */
@NullMarked
package dev.statefulstack.internal.generate.options;

import org.jspecify.annotations.NullMarked;
