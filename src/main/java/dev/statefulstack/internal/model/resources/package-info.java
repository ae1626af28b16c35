/**
 * Converts a stack's model to Kubernetes objects, and those objects to trees. {@link SafeguardObjects} has the NetworkPolicies and
 * PodDisruptionBudgets. Start with
 * {@link ResourceFactory}.
 */
@NullMarked
package dev.statefulstack.internal.model.resources;

import org.jspecify.annotations.NullMarked;
