package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks StatefulSets in namespaces that the manifests show to be on OpenShift. */
public final class OpenShift implements ManifestCheck {
    private static final Rule USER = Rule.warning(
                    "openshift-user-outside-range",
                    "the default security context constraint accepts the StatefulSet and rejects its pods",
                    "openshift/cluster-kube-apiserver-operator, the policy restricted-v2")
            .fixInJava("call .openShift() on the Environment");

    private static final String RANGE = "openshift.io/sa.scc.uid-range";

    /** Whether the manifests have an object of an OpenShift API, or a Namespace with OpenShift's annotations. */
    public static boolean isTarget(Inventory all) {
        for (Document document : all.customResources()) {
            if (Nodes.text(document.root(), "apiVersion").contains(".openshift.io/")) {
                return true;
            }
        }
        return !ranges(all).isEmpty();
    }

    @Override
    public void check(Inventory all) {
        Map<String, String> ranges = ranges(all);
        if (ranges.isEmpty() || grantsConstraint(all)) {
            return;
        }
        for (Workload set : all.sets()) {
            String range = ranges.getOrDefault(set.namespace(), "");
            if (range.matches("\\d{1,10}/\\d{1,10}")) {
                check(set, range);
            }
        }
    }

    private static void check(Workload set, String range) {
        long first = Long.parseLong(range.substring(0, range.indexOf('/')));
        long size = Long.parseLong(range.substring(range.indexOf('/') + 1));
        List<Node> users = new ArrayList<>(Nodes.all(set.template(), "spec.securityContext.runAsUser"));
        for (MapNode container : set.allContainers()) {
            users.addAll(Nodes.all(container, "securityContext.runAsUser"));
        }
        for (Node user : users) {
            String id = Nodes.text(user);
            if (id.matches("\\d{1,10}") && (Long.parseLong(id) < first || Long.parseLong(id) >= first + size)) {
                set.report(
                        USER,
                        user,
                        "securityContext.runAsUser",
                        "runAsUser is " + id + ", and OpenShift assigns the namespace the range " + range,
                        "remove runAsUser, runAsGroup and fsGroup, or grant the ServiceAccount the constraint nonroot-v2");
                return;
            }
        }
    }

    private static Map<String, String> ranges(Inventory all) {
        Map<String, String> ranges = new HashMap<>();
        for (Document document : all.documents()) {
            if (document.kind().equals("Namespace")
                    && Nodes.find(document.root(), "metadata", "annotations", RANGE) != null) {
                ranges.put(document.name(), Nodes.text(document.root(), "metadata", "annotations", RANGE));
            }
        }
        return ranges;
    }

    /** Another constraint may allow any user. */
    private static boolean grantsConstraint(Inventory all) {
        for (Document document : all.documents()) {
            if (document.kind().contains("Role")
                    && (Nodes.contains(document.root(), "securitycontextconstraints")
                            || Nodes.contains(document.root(), "system:openshift:scc:"))) {
                return true;
            }
        }
        return all.customResources().stream()
                .anyMatch(document -> document.kind().equals("SecurityContextConstraints"));
    }
}
