/**
 * The command {@code lint} around its checks: YAML problems, baselines, allowed findings and output formats. Start with the
 * API's {@code Lint}.
 */
@NullMarked
package dev.statefulstack.internal.lint;

import org.jspecify.annotations.NullMarked;
