/**
 * The API for Valkey and Redis. Start with {@link dev.statefulstack.valkey.ValkeyStack}. The rest is in
 * {@code internal.systems.valkey}.
 */
@NullMarked
package dev.statefulstack.valkey;

import org.jspecify.annotations.NullMarked;
