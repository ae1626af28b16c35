/**
 * The entry points: {@link dev.statefulstack.StatefulStack} builds stacks, {@link dev.statefulstack.Changes} compares
 * manifests, and {@code Main} runs the CLI. The other top-level packages hold the rest of the API. Nothing below
 * {@code internal} is API.
 */
@NullMarked
package dev.statefulstack;

import org.jspecify.annotations.NullMarked;
