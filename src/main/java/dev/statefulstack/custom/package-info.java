/**
 * Stacks for custom images, and the base class of the built-in systems that are implemented with them. Start with
 * {@link dev.statefulstack.custom.CustomStack}.
 */
@NullMarked
package dev.statefulstack.custom;

import org.jspecify.annotations.NullMarked;
