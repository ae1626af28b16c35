/**
 * Implements the command {@code plan}: compares two versions of the manifests, predicts what Kubernetes does with each
 * difference, and orders the steps that apply the change safely. The package {@code plan} is unrelated: it is the model from
 * which stacks generate manifests.
 */
@NullMarked
package dev.statefulstack.change;

import org.jspecify.annotations.NullMarked;
