/**
 * What all stacks share: their base classes, environments, and the package-private steps from options to manifests. Start with
 * {@link dev.statefulstack.stack.StackBase} for the options, and with {@code Pipeline} for the steps. Code that calls no
 * protected method of a stack belongs in {@code internal.generate}.
 */
@NullMarked
package dev.statefulstack.stack;

import org.jspecify.annotations.NullMarked;
