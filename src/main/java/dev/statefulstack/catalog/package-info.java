/** The list of the systems that are known by name. */
@NullMarked
package dev.statefulstack.catalog;

import org.jspecify.annotations.NullMarked;
