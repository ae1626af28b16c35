/**
 * The checks of manifests that hold for every system, one class for each topic. Generation runs them too. They never modify a
 * manifest. Start with {@link GeneralChecks}, which lists them.
 */
@NullMarked
package dev.statefulstack.internal.lint.checks;

import org.jspecify.annotations.NullMarked;
