package dev.statefulstack.internal.model;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What all pods of a stack share: scheduling constraints, ServiceAccount, RBAC permissions and the default CPU limit.
 *
 * @param nodesOfGroups replaces {@code nodes} for the groups with these names
 * @param defaultCpuLimit for containers without a limit; null for none
 * @param serviceAccount null for the namespace's default account
 * @param priorityClass null for the cluster's default
 */
public record Placement(
        NodeConstraints nodes,
        Map<String, NodeConstraints> nodesOfGroups,
        ZoneSpread zones,
        boolean requiresNodeSpread,
        @Nullable String defaultCpuLimit,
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
        nodesOfGroups = Collections.unmodifiableMap(new TreeMap<>(nodesOfGroups));
        pullSecrets = List.copyOf(pullSecrets);
    }

    /** Grants these permissions to the user's ServiceAccount, or else to a new one with this name. */
    Placement withRbac(String account, List<Rbac.Grant> grants) {
        return new Placement(
                nodes,
                nodesOfGroups,
                zones,
                requiresNodeSpread,
                defaultCpuLimit,
                serviceAccount == null ? account : serviceAccount,
                pullSecrets,
                priorityClass,
                new Rbac(serviceAccount == null, grants));
    }

    public NodeConstraints nodesOf(Group group) {
        return nodesOfGroups.getOrDefault(group.identity().group(), nodes);
    }

    Placement withNodes(Group group, NodeConstraints own) {
        Map<String, NodeConstraints> all = new TreeMap<>(nodesOfGroups);
        all.put(group.identity().group(), own);
        return new Placement(
                nodes,
                all,
                zones,
                requiresNodeSpread,
                defaultCpuLimit,
                serviceAccount,
                pullSecrets,
                priorityClass,
                rbac);
    }
}
