package dev.statefulstack.plan;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Where and as whom members run.
 *
 * @param serviceAccount null for the namespace's default account
 * @param priorityClass null for the cluster's default
 */
public record Placement(
        Map<String, String> nodeSelector,
        List<Toleration> tolerations,
        ZoneSpread zones,
        @Nullable String serviceAccount,
        List<String> pullSecrets,
        @Nullable String priorityClass,
        Rights rights) {
    /** Whether members must be spread evenly over zones. */
    public enum ZoneSpread {
        /** As evenly as there is room. */
        PREFERRED,
        /** A member that would make it uneven waits. */
        REQUIRED
    }

    public Placement {
        nodeSelector = Collections.unmodifiableMap(new TreeMap<>(nodeSelector));
        tolerations = List.copyOf(tolerations);
        pullSecrets = List.copyOf(pullSecrets);
    }

    /** With these rights for the user's account, or for a new one of that name. */
    Placement withRights(String account, List<Rights.Grant> grants) {
        return new Placement(
                nodeSelector,
                tolerations,
                zones,
                serviceAccount == null ? account : serviceAccount,
                pullSecrets,
                priorityClass,
                new Rights(serviceAccount == null, grants));
    }
}
