/**
 * The facts and the generation of Valkey and Redis that its stack shares with the folders {@code lint}, {@code plan} and
 * {@code ops}. Start with {@link Valkey}.
 */
@NullMarked
package dev.statefulstack.internal.systems.valkey;

import org.jspecify.annotations.NullMarked;
