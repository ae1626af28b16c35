/**
 * The Maven goals, one {@code Mojo} for each. They depend only on Maven and the JDK: each runs one command in the copy of the
 * library that the project uses. Start with {@link LibraryMojoBase}.
 */
@NullMarked
package dev.statefulstack.internal.maven;

import org.jspecify.annotations.NullMarked;
