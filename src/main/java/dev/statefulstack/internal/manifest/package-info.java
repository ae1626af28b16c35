/**
 * Reads any manifests: objects, workloads, pods, servers, and the references between them. It reports nothing. Start with
 * {@link Document} and {@link Workload}.
 */
@NullMarked
package dev.statefulstack.internal.manifest;

import org.jspecify.annotations.NullMarked;
