package dev.statefulstack.stack;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A prerequisite: something that the manifests need but do not contain, such as a Secret. It must exist before the first apply.
 *
 * @param kind the type of prerequisite
 * @param namespace its namespace; empty if it is cluster-scoped
 * @param name its name; empty for the default StorageClass, and for kinds that have no name
 * @param value an additional detail, as documented for each {@link Kind}; empty if there is none
 * @param keys the required keys of a Secret or ConfigMap, each with a description; empty if the whole object is mounted
 * @param stacks the names of the stacks that need it
 */
public record Requirement(
        Kind kind, String namespace, String name, String value, Map<String, String> keys, Set<String> stacks) {
    /** The type of TLS Secrets, as cert-manager creates them. */
    static final String TLS = "kubernetes.io/tls";

    /** The type of image pull Secrets. */
    static final String REGISTRY = "kubernetes.io/dockerconfigjson";

    /** The type of a prerequisite. The constants are in the order in which to prepare them. */
    public enum Kind {
        /** A Kubernetes cluster. The value is the minimum version. */
        KUBERNETES,
        /** OpenShift, which assigns the pods' user and group IDs. */
        OPEN_SHIFT,
        /** A registry mirror that contains the images. */
        REGISTRY,
        /** A network plugin that enforces NetworkPolicies. */
        NETWORK_POLICIES,
        /** The CustomResourceDefinition (CRD) of a kind. The value is its {@code apiVersion}. */
        CUSTOM_RESOURCE,
        /** A kernel setting (sysctl) on the Kubernetes nodes. The value is its minimum. */
        NODE_SETTING,
        /** A label on Kubernetes nodes. The value lists the accepted values with commas, or is empty for any. */
        NODE_LABEL,
        /** Kubernetes nodes for members that must not share one. The value is their minimum number. */
        NODES,
        /** A StorageClass. An empty name means the default StorageClass. */
        STORAGE_CLASS,
        /** Statically provisioned PersistentVolumes without a StorageClass. The value is their size. */
        PERSISTENT_VOLUMES,
        /** A PriorityClass. */
        PRIORITY_CLASS,
        /** A RuntimeClass. */
        RUNTIME_CLASS,
        /** A cert-manager ClusterIssuer. */
        CLUSTER_ISSUER,
        /** A Namespace. */
        NAMESPACE,
        /** Room in the namespace's ResourceQuota, if it has one. The value has the form {@code limits.memory=8Gi,pods=4}. */
        QUOTA,
        /** A destination that the namespace's egress policies, if it has any, must allow. The name describes it. */
        EGRESS,
        /** A cert-manager Issuer. */
        ISSUER,
        /** A ServiceAccount. */
        SERVICE_ACCOUNT,
        /** A ConfigMap. */
        CONFIG_MAP,
        /** A Secret. The value is its type, or empty for {@code Opaque}. */
        SECRET,
        /** A Secret with keys of one in another environment, which nothing generates. The value is the command that copies them. */
        SECRET_COPY
    }

    public Requirement {
        keys = Collections.unmodifiableMap(new TreeMap<>(keys));
        stacks = Collections.unmodifiableSet(new TreeSet<>(stacks));
    }

    /** Creates the requirement of a minimum value for a kernel setting on a stack's Kubernetes nodes. */
    public static Requirement ofNodes(String setting, int least, String stack) {
        return new Requirement(
                Kind.NODE_SETTING,
                "",
                setting,
                Integer.toString(least),
                Collections.emptyMap(),
                Collections.singleton(stack));
    }

    /** Returns the key by which requirements are merged. It excludes a Secret's type, which not every reference reveals. */
    List<Object> identity() {
        return List.of(kind, namespace, name, kind == Kind.SECRET ? "" : value);
    }

    /** Merges the requirements for one object, which can come from thousands of stacks. */
    static final class Joined {
        private final Requirement first;
        private final Map<String, String> keys = new TreeMap<>();
        private final Set<String> stacks = new TreeSet<>();
        private String value = "";

        Joined(Requirement first) {
            this.first = first;
        }

        void add(Requirement more) {
            value = value.isEmpty() ? more.value : value;
            more.keys.forEach(keys::putIfAbsent);
            stacks.addAll(more.stacks);
        }

        Requirement all() {
            return new Requirement(first.kind, first.namespace, first.name, value, keys, stacks);
        }
    }

    /** Returns a description, with a command that creates or checks the prerequisite. */
    @Override
    public String toString() {
        return Checklist.entry(this);
    }
}
