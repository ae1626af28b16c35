/** The servers that have rules but no stack, one file each. Start with {@link OtherSystems}, which lists them. */
@NullMarked
package dev.statefulstack.internal.systems.others;

import org.jspecify.annotations.NullMarked;
