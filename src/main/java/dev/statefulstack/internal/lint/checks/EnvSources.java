package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks the valueFrom sources of environment variables. */
final class EnvSources implements ManifestCheck {
    private static final Rule FIELD = Rule.error(
            "env-field-ref-unsupported",
            "the API server rejects the pod: the downward API exposes only a few fields as variables",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go validEnvDownwardAPIFieldPathExpressions");
    private static final Rule BOTH = Rule.error(
            "env-value-and-source",
            "the API server rejects the pod: a variable has either value or one valueFrom source",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go validateEnvVarValueFrom");
    private static final Rule KEY_MISSING = Rule.error(
            "env-source-key-missing",
            "the container does not start until the key exists",
            "kubernetes/kubernetes pkg/kubelet/kubelet_pods.go makeEnvironmentVariables");
    private static final Rule POD_INDEX = Rule.error(
            "env-pod-index-unavailable",
            "if a pod lacks the label, the variable is empty, so all members get the same index",
            "kubernetes/enhancements KEP-4017");

    private static final String INDEX = "metadata.labels['apps.kubernetes.io/pod-index']";

    private static final List<String> FIELDS = List.of(
            "metadata.name",
            "metadata.namespace",
            "metadata.uid",
            "spec.nodeName",
            "spec.serviceAccountName",
            "status.hostIP",
            "status.hostIPs",
            "status.podIP",
            "status.podIPs");

    @Override
    public void check(Inventory all) {
        for (Workload workload : all.workloads()) {
            for (MapNode container : workload.allContainers()) {
                for (MapNode variable : Nodes.maps(container, "env")) {
                    if (variable.get("valueFrom") instanceof MapNode source) {
                        String path = Workload.containerName(container) + " env " + Nodes.text(variable, "name");
                        check(workload, variable, source, path, all);
                    }
                }
            }
        }
    }

    private static void check(Workload workload, MapNode variable, MapNode source, String path, Inventory all) {
        Document document = workload.document();
        String name = Nodes.text(variable, "name");
        if (!Nodes.text(variable, "value").isEmpty() || source.entries().size() > 1) {
            document.report(
                    BOTH,
                    source,
                    path,
                    name + " has " + (source.entries().size() > 1 ? "several sources" : "a value and a source"),
                    "keep one of them");
        }
        Node field = Nodes.find(source, "fieldRef", "fieldPath");
        if (field != null) {
            String text = Nodes.text(field);
            if (!isKnown(text)) {
                document.report(
                        FIELD,
                        field,
                        path,
                        "'" + text + "' is not available to variables",
                        "use one of " + String.join(", ", FIELDS)
                                + ", metadata.labels['key'], metadata.annotations['key']");
            }
            KubernetesVersion version = all.version();
            if (text.equals(INDEX) && version != null && !version.isAtLeast(KubernetesVersion.POD_INDEX_LABEL)) {
                document.report(
                        POD_INDEX,
                        field,
                        path,
                        "Kubernetes " + version + " does not set the label apps.kubernetes.io/pod-index",
                        "derive the ordinal from the pod name in a shell: ${HOSTNAME##*-}");
            }
        }
        key("ConfigMap", Nodes.find(source, "configMapKeyRef"), workload, path, all);
        key("Secret", Nodes.find(source, "secretKeyRef"), workload, path, all);
    }

    private static boolean isKnown(String field) {
        return FIELDS.contains(field)
                || ((field.startsWith("metadata.labels['") || field.startsWith("metadata.annotations['"))
                        && field.endsWith("']"));
    }

    private static void key(String kind, @Nullable Node reference, Workload workload, String path, Inventory all) {
        if (!(reference instanceof MapNode map) || Nodes.text(map, "optional").equals("true")) {
            return;
        }
        String name = Nodes.text(map, "name");
        String key = Nodes.text(map, "key");
        Document source = all.configuration(kind, workload.namespace(), name);
        if (source == null) {
            return;
        }
        for (String field : List.of("data", "stringData", "binaryData")) {
            if (Nodes.find(source.root(), field, key) != null) {
                return;
            }
        }
        // Some objects are empty in the manifest, and a controller fills them.
        if (source.root().get("data") == null && source.root().get("stringData") == null) {
            return;
        }
        Node at = map.get("key");
        workload.report(
                KEY_MISSING,
                at == null ? map : at,
                path,
                "the " + kind + " " + name + " has no key '" + key + "'",
                "use one of its keys, or set optional: true");
    }
}
