/**
 * The Maven goals. They depend only on Maven and the JDK: each runs one command in the copy of the library that the project
 * uses.
 */
@NullMarked
package dev.statefulstack.maven;

import org.jspecify.annotations.NullMarked;
