package dev.statefulstack.internal.plan.action;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A kind of object, as kubectl and RBAC name it.
 *
 * @param word its name on kubectl's command line
 * @param group the API group; empty for the core group
 */
public record ResourceType(String word, String group, String plural) {
    public static final ResourceType POD = new ResourceType("pod", "", "pods");
    public static final ResourceType PODS = new ResourceType("pods", "", "pods");
    public static final ResourceType PVC = new ResourceType("pvc", "", "persistentvolumeclaims");
    public static final ResourceType PV = new ResourceType("pv", "", "persistentvolumes");
    public static final ResourceType CONFIG_MAP = new ResourceType("configmap", "", "configmaps");
    public static final ResourceType SECRET = new ResourceType("secret", "", "secrets");
    public static final ResourceType NAMESPACE = new ResourceType("namespace", "", "namespaces");
    public static final ResourceType REPLICA_SET = new ResourceType("replicaset", "apps", "replicasets");
    public static final ResourceType STATEFUL_SET = new ResourceType("statefulset", "apps", "statefulsets");
    public static final ResourceType JOB = new ResourceType("job", "batch", "jobs");
    public static final ResourceType CRON_JOB = new ResourceType("cronjob", "batch", "cronjobs");
    public static final ResourceType STORAGE_CLASS =
            new ResourceType("storageclass", "storage.k8s.io", "storageclasses");

    private static final List<String> WITH_DATA =
            List.of("persistentvolumeclaims", "persistentvolumes", "namespaces", "customresourcedefinitions");

    /** Returns the type of an object. The plural follows the convention, from which a CRD may differ. */
    public static ResourceType of(Document document) {
        String kind = document.kind().toLowerCase(Locale.ROOT);
        String version = Nodes.text(document.root(), "apiVersion");
        return new ResourceType(kind, version.substring(0, Math.max(0, version.indexOf('/'))), pluralOf(kind));
    }

    private static String pluralOf(String kind) {
        if (kind.endsWith("s")) {
            return kind.equals("endpoints") ? kind : kind + "es";
        }
        return kind.endsWith("y") && !kind.endsWith("ay") ? kind.substring(0, kind.length() - 1) + "ies" : kind + "s";
    }

    /** Whether deleting such an object takes stored data with it. */
    boolean holdsData() {
        return WITH_DATA.contains(plural);
    }

    ResourceType subresource(String name) {
        return new ResourceType(word, group, plural + "/" + name);
    }

    /** Returns one permission for each verb. */
    public List<Permission> permissions(String namespace, String... verbs) {
        return Stream.of(verbs)
                .map(verb -> new Permission(namespace, verb, group, plural))
                .toList();
    }
}
