/** Stacks for custom images, and the base class of the built-in systems that are implemented with them. */
@NullMarked
package dev.statefulstack.custom;

import org.jspecify.annotations.NullMarked;
