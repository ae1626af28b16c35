/** Runs the declared servers in a JUnit test. Start with {@link dev.statefulstack.junit.LocalServers}. */
@NullMarked
package dev.statefulstack.junit;

import org.jspecify.annotations.NullMarked;
