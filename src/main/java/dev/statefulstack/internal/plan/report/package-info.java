/** Prints a {@link ChangeReport} as text, Markdown or JSON. The folder {@code summary} decides what it says. */
@NullMarked
package dev.statefulstack.internal.plan.report;

import org.jspecify.annotations.NullMarked;
