package dev.statefulstack.internal.lint.fields;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks required fields of workloads and Services that depend on other fields. {@link FieldTable} has the
 * unconditional ones.
 */
public final class RequiredFields implements ManifestCheck {
    static final Rule MISSING = Rule.error(
            "required-field-missing",
            "the API server rejects the object",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go; kubernetes/kubernetes pkg/apis/apps/validation/validation.go");

    @Override
    public void check(Inventory all) {
        for (Document document : all.documents()) {
            switch (document.kind()) {
                case "StatefulSet", "Deployment", "DaemonSet", "ReplicaSet" -> workload(document);
                case "Service" -> service(document);
                default -> {}
            }
        }
    }

    /** Whether it is a complete object. A patch has only a kind, a name and the fields that it changes. */
    static boolean isComplete(Document document) {
        if (!document.isFromFile()) {
            return true;
        }
        MapNode root = document.root();
        return switch (document.kind()) {
            case "Job" -> Nodes.find(root, "spec", "template", "spec", "restartPolicy") != null;
            case "CronJob" -> Nodes.find(root, "spec", "jobTemplate") != null;
            case "Pod", "PersistentVolumeClaim", "Service", "StatefulSet", "Deployment", "DaemonSet", "ReplicaSet" ->
                Nodes.find(root, "spec", "selector") != null
                        || !Nodes.text(root, "spec", "serviceName").isEmpty()
                        || Nodes.text(root, "spec", "type").equals("ExternalName");
            default -> true;
        };
    }

    private static void workload(Document document) {
        boolean older = !Nodes.text(document.root(), "apiVersion").equals("apps/v1");
        if (older || !isComplete(document)) {
            return;
        }
        if (isEmpty(Nodes.find(document.root(), "spec", "selector", "matchLabels"))
                && Nodes.items(document.root(), "spec", "selector", "matchExpressions")
                        .isEmpty()) {
            add(document, "spec.selector", "there is no selector", "select the labels of the pods");
        }
        if (isEmpty(Nodes.find(document.root(), "spec", "template", "spec"))) {
            add(document, "spec.template", "there is no pod template", "add spec.template with the pods' containers");
        }
    }

    private static void service(Document service) {
        boolean external = Nodes.text(service.root(), "spec", "type").equals("ExternalName");
        boolean headless = Nodes.text(service.root(), "spec", "clusterIP").equals("None");
        boolean whole = !service.isFromFile() || Nodes.find(service.root(), "spec", "selector") != null;
        List<MapNode> ports = Nodes.maps(service.root(), "spec", "ports");
        if (ports.isEmpty() && whole && !external && !headless) {
            add(service, "spec.ports", "there are no ports", "add the ports that clients connect to");
        }
    }

    private static void add(Document document, String path, String what, String fix) {
        document.report(MISSING, path, what, fix);
    }

    private static boolean isEmpty(@Nullable Node node) {
        return !(node instanceof MapNode map) || map.entries().isEmpty();
    }
}
