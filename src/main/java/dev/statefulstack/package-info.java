/** The entry points: {@link dev.statefulstack.StatefulStack} builds stacks, and {@link dev.statefulstack.Changes} compares manifests. */
@NullMarked
package dev.statefulstack;

import org.jspecify.annotations.NullMarked;
