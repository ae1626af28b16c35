/** Findings, their severities, and the rules that they belong to. */
@NullMarked
package dev.statefulstack.check;

import org.jspecify.annotations.NullMarked;
