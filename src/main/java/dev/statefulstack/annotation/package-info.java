/** Annotations that all packages may use. */
@NullMarked
package dev.statefulstack.annotation;

import org.jspecify.annotations.NullMarked;
