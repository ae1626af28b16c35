package dev.statefulstack.plan;

import dev.statefulstack.annotation.Internal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The scheduling constraints, ServiceAccount and RBAC permissions of the members.
 *
 * @param serviceAccount null for the namespace's default account
 * @param priorityClass null for the cluster's default
 */
@Internal
public record Placement(
        Map<String, String> nodeSelector,
        List<Toleration> tolerations,
        ZoneSpread zones,
        @Nullable String serviceAccount,
        List<String> pullSecrets,
        @Nullable String priorityClass,
        Rbac rbac) {
    /** Whether members must be spread evenly over zones. */
    public enum ZoneSpread {
        /** As even as capacity allows. */
        PREFERRED,
        /** A pod that would make the spread uneven stays Pending. */
        REQUIRED
    }

    public Placement {
        nodeSelector = Collections.unmodifiableMap(new TreeMap<>(nodeSelector));
        tolerations = List.copyOf(tolerations);
        pullSecrets = List.copyOf(pullSecrets);
    }

    /** Grants these permissions to the user's ServiceAccount, or else to a new one with this name. */
    Placement withRbac(String account, List<Rbac.Grant> grants) {
        return new Placement(
                nodeSelector,
                tolerations,
                zones,
                serviceAccount == null ? account : serviceAccount,
                pullSecrets,
                priorityClass,
                new Rbac(serviceAccount == null, grants));
    }
}
