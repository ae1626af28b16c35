/** The list of all systems, which joins their parts, and the list of all rules. Start with {@link Systems}. */
@NullMarked
package dev.statefulstack.internal.systems.catalog;

import org.jspecify.annotations.NullMarked;
