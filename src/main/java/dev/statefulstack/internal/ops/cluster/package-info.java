/**
 * The one kubectl client, and the waits and progress lines of all commands that use a cluster. Start with {@link Kube}.
 */
@NullMarked
package dev.statefulstack.internal.ops.cluster;

import org.jspecify.annotations.NullMarked;
