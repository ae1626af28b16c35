/**
 * Translates the manifests of a development environment into a Compose project. Start with {@link
 * dev.statefulstack.internal.compose.LocalEnvironment}, and then read {@link dev.statefulstack.internal.compose.ComposeFile}.
 */
@NullMarked
package dev.statefulstack.internal.compose;

import org.jspecify.annotations.NullMarked;
