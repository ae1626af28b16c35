/** Adds scrape targets, alerts and a dashboard to a plan. Each system supplies its {@link dev.statefulstack.monitoring.Signals}. */
@NullMarked
package dev.statefulstack.monitoring;

import org.jspecify.annotations.NullMarked;
