/** Valkey and Redis: the stack, its checks, and its support in {@code plan} and {@code doctor}. */
@NullMarked
package dev.statefulstack.valkey;

import org.jspecify.annotations.NullMarked;
