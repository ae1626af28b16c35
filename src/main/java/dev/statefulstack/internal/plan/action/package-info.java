/** The actions of a step as data, which {@code plan} prints and the runner runs. Start with {@link Action}. */
@NullMarked
package dev.statefulstack.internal.plan.action;

import org.jspecify.annotations.NullMarked;
