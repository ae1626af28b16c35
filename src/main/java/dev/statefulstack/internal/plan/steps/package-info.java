/** Orders the fixes of all verdicts into the steps of one procedure. Start with {@link StepGroupOrder}. */
@NullMarked
package dev.statefulstack.internal.plan.steps;

import org.jspecify.annotations.NullMarked;
