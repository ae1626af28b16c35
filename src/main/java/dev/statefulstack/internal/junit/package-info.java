/**
 * Starts and removes the Compose projects of {@code LocalServers}. Start with {@link dev.statefulstack.internal.junit.ServerStart}.
 */
@NullMarked
package dev.statefulstack.internal.junit;

import org.jspecify.annotations.NullMarked;
