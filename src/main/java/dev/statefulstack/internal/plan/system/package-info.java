/**
 * The interface in which a system describes its changes, and the verdicts that follow from it. Start with {@link SystemPlan}.
 */
@NullMarked
package dev.statefulstack.internal.plan.system;

import org.jspecify.annotations.NullMarked;
