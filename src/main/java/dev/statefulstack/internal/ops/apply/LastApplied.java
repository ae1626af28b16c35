package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.TrackingMarks;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.gitops.GitOps;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.plan.diff.StoredObject;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Prepares objects that were applied on the server side, by Flux or kubectl, for {@code kubectl apply}. Without the annotation of the last manifest,
 * kubectl would keep each field that the new manifest leaves out. Flux removes the annotation at its next sync.
 */
final class LastApplied {
    private LastApplied() {}

    /** Returns the objects whose last manifest does not fit into the annotation. */
    static List<Document> record(Cluster cluster, List<Document> live) {
        Map<Boolean, List<Document>> bySize = live.stream()
                .filter(AppliedManifest::isServerSide)
                .filter(object -> GitOps.manager(object) != null || StoredObject.isServerSideByKubectl(object))
                .collect(Collectors.partitioningBy(AppliedManifest::isLarge));
        List<Document> lacking = bySize.getOrDefault(false, List.of());
        if (!lacking.isEmpty()) {
            cluster.setLastApplied(
                    "record the last applied manifests",
                    () -> cluster.live(lacking).stream().noneMatch(AppliedManifest::isServerSide),
                    "",
                    lacking.stream()
                            .map(AppliedManifest::of)
                            .map(TrackingMarks::without)
                            .toList(),
                    "--create-annotation");
        }
        return bySize.getOrDefault(true, List.of());
    }
}
