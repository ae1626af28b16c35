/**
 * The API for Valkey and Redis, and the generation that nothing else needs. Start with
 * {@link dev.statefulstack.valkey.ValkeyStack}. The rest is in {@code internal.systems.valkey}.
 */
@NullMarked
package dev.statefulstack.valkey;

import org.jspecify.annotations.NullMarked;
