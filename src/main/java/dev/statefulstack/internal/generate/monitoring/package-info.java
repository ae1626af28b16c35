/**
 * Adds scrape targets, alerts and a dashboard to a stack's model. Each system supplies its {@link Signals}. Start with
 * {@link Monitoring}.
 */
@NullMarked
package dev.statefulstack.internal.generate.monitoring;

import org.jspecify.annotations.NullMarked;
