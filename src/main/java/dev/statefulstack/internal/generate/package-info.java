/**
 * What the stacks of all systems use to generate manifests: base classes for their validators and modelers, and shared facts
 * such as JVM options. Start with {@link ChecksBase} and {@link ProcessModeler}. {@code stack.Pipeline} runs the steps.
 */
@NullMarked
package dev.statefulstack.internal.generate;

import org.jspecify.annotations.NullMarked;
