/** PostgreSQL with Patroni: the stack, its checks, and its support in {@code plan} and {@code doctor}. */
@NullMarked
package dev.statefulstack.postgresql;

import org.jspecify.annotations.NullMarked;
