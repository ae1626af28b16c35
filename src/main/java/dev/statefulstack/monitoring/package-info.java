/** Adds alerts, a dashboard and what Prometheus reads to a plan. A system says only what is its own, in {@link dev.statefulstack.monitoring.Signals}. */
@NullMarked
package dev.statefulstack.monitoring;

import org.jspecify.annotations.NullMarked;
