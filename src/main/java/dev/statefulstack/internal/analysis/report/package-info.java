/**
 * Prints a {@link dev.statefulstack.internal.analysis.report.ChangeReport} as text, Markdown or JSON. The package {@code change} builds
 * that value, and decides what counts as a risk, downtime or a rerun.
 */
@NullMarked
package dev.statefulstack.internal.analysis.report;

import org.jspecify.annotations.NullMarked;
