/**
 * The values that options take, such as {@link dev.statefulstack.plan.Probe} and {@link dev.statefulstack.plan.Backup}. The
 * command {@code plan} is in {@code change}.
 */
@NullMarked
package dev.statefulstack.plan;

import org.jspecify.annotations.NullMarked;
