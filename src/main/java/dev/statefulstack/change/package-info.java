/**
 * Implements the command {@code plan}: compares two versions of the manifests, predicts what Kubernetes does with each
 * difference, and orders the steps that apply the change safely.
 */
@NullMarked
package dev.statefulstack.change;

import org.jspecify.annotations.NullMarked;
