package dev.statefulstack.plan;

import java.util.List;

/**
 * What members may do in their namespace: what becomes a Role and its binding. Only members with rights get a token.
 *
 * @param makesAccount whether the service account is the stack's own
 */
public record Rights(boolean makesAccount, List<Grant> grants) {
    public static final Rights NONE = new Rights(false, List.of());

    /**
     * Verbs for a resource of the core API.
     *
     * @param names of the objects; empty for all
     */
    public record Grant(String resource, List<String> verbs, List<String> names) {
        public Grant {
            verbs = List.copyOf(verbs);
            names = List.copyOf(names);
        }
    }

    public Rights {
        grants = List.copyOf(grants);
    }
}
