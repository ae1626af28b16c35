package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Claims;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks the volumeClaimTemplates of StatefulSets. */
final class ClaimCheck implements ManifestCheck {
    private static final Rule INCOMPLETE = Rule.error(
            "claim-template-incomplete",
            "before Kubernetes 1.34 the API server accepts the StatefulSet and rejects every PVC, so no pod is created",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go ValidatePersistentVolumeClaimSpec");
    private static final Rule DELETED = Rule.warning(
            "pvc-deleted-on-scale-down",
            "a member's data is deleted as soon as the StatefulSet is scaled down",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go updateClaimOwnerRefForSetAndPod");
    private static final Rule UNMOUNTED = Rule.warning(
            "claim-template-unmounted",
            "volumes are provisioned and billed, but the data is written to the container's writable layer and lost on restart",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go updateStorage");
    private static final Rule SHADOWS = Rule.warning(
            "claim-template-shadows-volume",
            "the PVC silently replaces the pod's volume",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go updateStorage");

    @Override
    public void check(Inventory all) {
        for (Workload set : all.sets()) {
            List<MapNode> claims = set.claimTemplates();
            if (claims.isEmpty()) {
                continue;
            }
            Document document = set.document();
            if (set.losesVolumesWhenScaled()) {
                document.report(
                        DELETED,
                        "spec.persistentVolumeClaimRetentionPolicy.whenScaled",
                        "the PVCs of " + set.name() + " are deleted when it is scaled down",
                        "use Retain");
            }
            Set<String> volumes = new HashSet<>();
            for (MapNode volume : set.volumes()) {
                // Many charts also list the PVC here, which has no effect.
                boolean placeholder = volume.entries().size() < 2 || volume.get("persistentVolumeClaim") != null;
                volumes.add(placeholder ? "" : Nodes.text(volume, "name"));
            }
            Set<String> mounted = mounted(set);
            for (MapNode claim : claims) {
                check(document, claim, volumes, mounted);
            }
        }
    }

    private static Set<String> mounted(Workload set) {
        Set<String> mounted = new HashSet<>();
        for (MapNode container : set.allContainers()) {
            for (MapNode mount : Nodes.maps(container, "volumeMounts")) {
                mounted.add(Nodes.text(mount, "name"));
            }
            for (MapNode device : Nodes.maps(container, "volumeDevices")) {
                mounted.add(Nodes.text(device, "name"));
            }
        }
        return mounted;
    }

    private static void check(Document document, MapNode claim, Set<String> volumes, Set<String> mounted) {
        String name = Nodes.text(claim, "metadata", "name");
        String path = "spec.volumeClaimTemplates";
        boolean modes = !Nodes.items(claim, "spec", "accessModes").isEmpty();
        boolean size = !Claims.size(claim).isEmpty();
        if (!modes || !size) {
            document.report(
                    INCOMPLETE,
                    claim,
                    path,
                    "the volumeClaimTemplate '" + name + "' has no "
                            + (modes ? "resources.requests.storage" : "accessModes"),
                    modes ? "set the storage request" : "set accessModes: [ReadWriteOnce]");
        }
        if (volumes.contains(name)) {
            document.report(
                    SHADOWS, claim, path, "'" + name + "' is also the name of a pod volume", "rename one of them");
        }
        if (!mounted.contains(name)) {
            document.report(
                    UNMOUNTED,
                    claim,
                    path,
                    "no container mounts the volumeClaimTemplate '" + name + "'",
                    "mount it at the data directory, or remove it");
        }
    }
}
