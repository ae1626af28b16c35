/**
 * Runs the steps of a plan against a cluster. {@link dev.statefulstack.apply.Apply} is the entry point. It calls kubectl with
 * argument lists, and never a local shell.
 */
@NullMarked
package dev.statefulstack.apply;

import org.jspecify.annotations.NullMarked;
