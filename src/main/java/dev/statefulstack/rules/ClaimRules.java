package dev.statefulstack.rules;

import dev.statefulstack.check.Rule;
import dev.statefulstack.manifest.Check;
import dev.statefulstack.manifest.Document;
import dev.statefulstack.manifest.Inventory;
import dev.statefulstack.manifest.Nodes;
import dev.statefulstack.manifest.Workload;
import dev.statefulstack.tree.MapNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Claim templates of StatefulSets. */
final class ClaimRules implements Check {
    private static final Rule INCOMPLETE = Rule.error(
            "claim-template-incomplete",
            "below Kubernetes 1.34 the API server accepts the set and refuses every claim, so no pod appears",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go ValidatePersistentVolumeClaimSpec");
    private static final Rule DELETED = Rule.warning(
            "pvc-deleted-on-scale-down",
            "the data of a member is deleted as soon as the set is scaled down",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go updateClaimOwnerRefForSetAndPod");
    private static final Rule UNMOUNTED = Rule.warning(
            "claim-template-unmounted",
            "volumes are created and paid for, but the data is written into the container's own layer and lost with it",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go updateStorage");
    private static final Rule SHADOWS = Rule.warning(
            "claim-template-shadows-volume",
            "the claim silently replaces the volume",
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
                        "claims of " + set.name() + " are deleted when it is scaled down",
                        "use Retain");
            }
            Set<String> volumes = new HashSet<>();
            for (MapNode volume : set.volumes()) {
                // Many charts name the claim here too, which changes nothing.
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
        boolean size =
                !Nodes.text(claim, "spec", "resources", "requests", "storage").isEmpty();
        if (!modes || !size) {
            document.report(
                    INCOMPLETE,
                    claim,
                    path,
                    "the claim '" + name + "' has no " + (modes ? "resources.requests.storage" : "accessModes"),
                    modes ? "set the size of the claim" : "set accessModes: [ReadWriteOnce]");
        }
        if (volumes.contains(name)) {
            document.report(
                    SHADOWS,
                    claim,
                    path,
                    "'" + name + "' is the name of a volume of the pod too",
                    "rename one of them");
        }
        if (!mounted.contains(name)) {
            document.report(
                    UNMOUNTED,
                    claim,
                    path,
                    "no container mounts the claim '" + name + "'",
                    "mount it where the data is, or remove it");
        }
    }
}
