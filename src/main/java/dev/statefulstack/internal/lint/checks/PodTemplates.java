package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks that a pod template is consistent. Before Kubernetes 1.34, the API server does not validate it fully. */
final class PodTemplates implements ManifestCheck {
    private static final Rule SELECTOR = Rule.error(
            "sts-selector-template-mismatch",
            "the API server rejects a workload whose selector does not match its pod template",
            "kubernetes/kubernetes pkg/apis/apps/validation/validation.go");
    private static final Rule MOUNT = Rule.error(
            "volume-mount-undefined",
            "before Kubernetes 1.34, the API server accepts the object, but its pods are never created",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go");
    private static final Rule CONTAINER = Rule.error(
            "container-duplicate",
            "the API server or the kubelet rejects the pod",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go");

    @Override
    public void check(Inventory all) {
        for (Workload workload : all.workloads()) {
            String unmet = Selectors.unmet(workload.document(), workload.podLabels());
            // Older API versions default the selector to the pod labels.
            if (!unmet.isEmpty()
                    && List.of("apps/v1", "batch/v1")
                            .contains(Nodes.text(workload.document().root(), "apiVersion"))) {
                workload.report(
                        SELECTOR,
                        "spec.selector",
                        "the selector requires " + unmet + ", and the pods have " + workload.podLabels(),
                        "add the selector's labels to the pod template, which may also have other labels");
            }
            mounts(workload);
            containers(workload);
        }
    }

    private static void mounts(Workload workload) {
        Set<String> volumes = new HashSet<>();
        for (MapNode volume : workload.volumes()) {
            volumes.add(Nodes.text(volume, "name"));
        }
        for (MapNode claim : workload.claimTemplates()) {
            volumes.add(Nodes.text(claim, "metadata", "name"));
        }
        for (MapNode container : workload.allContainers()) {
            for (String list : List.of("volumeMounts", "volumeDevices")) {
                for (MapNode mount : Nodes.maps(container, list)) {
                    String name = Nodes.text(mount, "name");
                    if (!volumes.contains(name)) {
                        workload.report(
                                MOUNT,
                                mount,
                                Workload.containerName(container) + " " + list,
                                "there is no volume '" + name + "'",
                                "add it to the pod's volumes or to volumeClaimTemplates");
                    }
                }
            }
        }
    }

    private static void containers(Workload workload) {
        Set<String> names = new HashSet<>();
        for (MapNode container : workload.allContainers()) {
            if (!names.add(Nodes.text(container, "name"))) {
                workload.report(
                        CONTAINER,
                        Workload.containerName(container),
                        "two containers have the name '" + Nodes.text(container, "name") + "'",
                        "rename one of the containers");
            }
        }
    }
}
