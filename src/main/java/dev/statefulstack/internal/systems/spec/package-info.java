/**
 * The interfaces in which a system describes its server and its lint rules. Start with {@link SystemSpec} and
 * {@link SystemLint}.
 */
@NullMarked
package dev.statefulstack.internal.systems.spec;

import org.jspecify.annotations.NullMarked;
