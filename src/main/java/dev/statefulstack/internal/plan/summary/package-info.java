/**
 * Decides what the reports say: the user's changed calls, downtime and risks. Start with {@link Reports} and {@link Summary}.
 */
@NullMarked
package dev.statefulstack.internal.plan.summary;

import org.jspecify.annotations.NullMarked;
