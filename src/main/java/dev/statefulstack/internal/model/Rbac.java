package dev.statefulstack.internal.model;

import java.util.List;

/**
 * The members' RBAC permissions in their namespace: a Role and its RoleBinding. Only members with permissions get a token.
 *
 * @param createsServiceAccount whether the stack generates the ServiceAccount
 */
public record Rbac(boolean createsServiceAccount, List<Grant> grants) {
    public static final Rbac NONE = new Rbac(false, List.of());

    /**
     * Verbs for a resource of the core API.
     *
     * @param names the object names; empty for all
     */
    public record Grant(String resource, List<String> verbs, List<String> names) {
        public Grant {
            verbs = List.copyOf(verbs);
            names = List.copyOf(names);
        }
    }

    public Rbac {
        grants = List.copyOf(grants);
    }
}
