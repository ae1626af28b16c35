/**
 * The verdicts and risks that hold for every system, one class for each kind of object or change. {@code VersionComparison}
 * lists them. Start with {@link StatefulSetChange}.
 */
@NullMarked
package dev.statefulstack.internal.plan.checks;

import org.jspecify.annotations.NullMarked;
