/** The values that options take, such as {@link dev.statefulstack.plan.Probe} and {@link dev.statefulstack.plan.Backup}. */
@NullMarked
package dev.statefulstack.plan;

import org.jspecify.annotations.NullMarked;
