/** The command {@code diagram}: which workloads connect to which, and on which ports. Start with {@link Diagram}. */
@NullMarked
package dev.statefulstack.internal.manifest.diagram;

import org.jspecify.annotations.NullMarked;
