/**
 * The API of {@code plan}: two versions of the manifests, and the verdicts and steps between them. Start with
 * {@link dev.statefulstack.change.Change}. The work is done in {@code internal.plan}.
 */
@NullMarked
package dev.statefulstack.change;

import org.jspecify.annotations.NullMarked;
