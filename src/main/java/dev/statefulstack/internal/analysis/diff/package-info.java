/** Finds the fields in which two versions of an object differ, allowing for what the API server adds to stored objects. */
@NullMarked
package dev.statefulstack.internal.analysis.diff;

import org.jspecify.annotations.NullMarked;
