package dev.statefulstack.internal.model.action;

import dev.statefulstack.annotation.Internal;

/**
 * One RBAC permission, in the terms of a SelfSubjectAccessReview.
 *
 * @param namespace empty for that of kubectl's context, and for a cluster-scoped resource
 * @param group the API group; empty for the core group
 * @param resource the plural name, with its subresource if any: {@code pods/exec}
 */
@Internal
public record Permission(String namespace, String verb, String group, String resource) {}
