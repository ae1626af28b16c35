/**
 * The command {@code plan}: pairs the objects of two versions, and collects the verdicts of the checks. Start with
 * {@link VersionComparison}.
 */
@NullMarked
package dev.statefulstack.internal.plan;

import org.jspecify.annotations.NullMarked;
