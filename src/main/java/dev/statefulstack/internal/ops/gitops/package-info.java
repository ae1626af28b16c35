/**
 * Argo CD and Flux in a live cluster: what they manage, which commit they have, and how they are suspended. Start with
 * {@link GitOps}.
 */
@NullMarked
package dev.statefulstack.internal.ops.gitops;

import org.jspecify.annotations.NullMarked;
