package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;

/** Takes a Deployment's replica count out of what server-side and client-side apply remember, without changing it. */
record ReplicaCount(Cluster cluster, Document manifest) {
    /** The last applied manifest changes last: until then, a new plan has this step again. */
    void keep(ActionKind.KeepReplicas kind) {
        String purpose = "keep the replica count of " + manifest;
        if (!isShared()) {
            cluster.kube()
                    .write(
                            purpose,
                            this::isShared,
                            manifest.namespace(),
                            "",
                            kind.share().toArray(String[]::new));
        }
        for (Document live : withAppliedCount()) {
            MapNode uncounted = AppliedManifest.of(live).withAt(null, "spec", "replicas");
            cluster.setLastApplied(
                    purpose, () -> withAppliedCount().isEmpty(), manifest.namespace(), List.of(uncounted));
        }
    }

    /** Whether no apply is among the field's managers, as after the autoscaler has changed it, or ours is one too. */
    private boolean isShared() {
        List<MapNode> managers = cluster.live(List.of(manifest)).stream()
                .flatMap(live -> Nodes.maps(live.root(), "metadata", "managedFields").stream())
                .filter(each -> Nodes.find(each, "fieldsV1", "f:spec", "f:replicas") != null)
                .toList();
        return managers.stream()
                        .allMatch(each -> Nodes.text(each, "subresource").equals("scale"))
                || managers.stream()
                        .anyMatch(each -> Nodes.text(each, "manager").equals(ActionKind.KeepReplicas.MANAGER));
    }

    private List<Document> withAppliedCount() {
        return cluster.live(List.of(manifest)).stream()
                .filter(live -> AppliedManifest.isLastApplied(live, "spec", "replicas"))
                .toList();
    }
}
