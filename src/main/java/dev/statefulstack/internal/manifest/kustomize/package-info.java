/**
 * Builds kustomizations with the user's Kustomize, and traces each value to its file. Start with {@link Rendering}.
 */
@NullMarked
package dev.statefulstack.internal.manifest.kustomize;

import org.jspecify.annotations.NullMarked;
