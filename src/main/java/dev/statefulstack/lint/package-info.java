/** The {@code lint} command: reads any YAML, runs the checks, and formats the findings. */
@NullMarked
package dev.statefulstack.lint;

import org.jspecify.annotations.NullMarked;
