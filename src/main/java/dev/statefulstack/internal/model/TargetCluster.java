package dev.statefulstack.internal.model;

import dev.statefulstack.internal.text.values.Registries;
import dev.statefulstack.plan.KubernetesVersion;

/**
 * The namespace and the Kubernetes cluster that a stack is generated for.
 *
 * @param clusterDomain the cluster's DNS domain, usually {@code cluster.local}. It is a kubelet setting, so it cannot be detected
 * @param kubernetes the oldest version that the manifests must support
 * @param registries the registry mirrors
 * @param assignsUserIds whether the cluster assigns user and group IDs and rejects others, as OpenShift does
 * @param hasIpv6 whether the cluster is IPv6-only or dual-stack
 */
public record TargetCluster(
        String namespace,
        String clusterDomain,
        KubernetesVersion kubernetes,
        Registries registries,
        boolean assignsUserIds,
        boolean hasIpv6) {
    /** Without registry mirrors, assigned user IDs or IPv6. */
    public TargetCluster(String namespace, String clusterDomain, KubernetesVersion kubernetes) {
        this(namespace, clusterDomain, kubernetes, Registries.NONE, false, false);
    }
}
