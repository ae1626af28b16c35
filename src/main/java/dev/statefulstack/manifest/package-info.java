/** Reads any manifests: objects, workloads, pods, servers, and the references between them. */
@NullMarked
package dev.statefulstack.manifest;

import org.jspecify.annotations.NullMarked;
