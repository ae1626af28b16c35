/** Writes a Compose project, with the ports and Secrets that it keeps between runs. Start with {@link dev.statefulstack.internal.compose.project.ComposeProject}. */
@NullMarked
package dev.statefulstack.internal.compose.project;

import org.jspecify.annotations.NullMarked;
