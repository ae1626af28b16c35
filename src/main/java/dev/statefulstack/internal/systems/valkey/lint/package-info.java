/**
 * The checks of manifests that run Valkey and Redis, for {@code lint} and for generation. Start with {@link ValkeyLint}.
 */
@NullMarked
package dev.statefulstack.internal.systems.valkey.lint;

import org.jspecify.annotations.NullMarked;
