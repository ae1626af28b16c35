package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.AppliedManifest;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.TrackingMarks;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.gitops.GitOps;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.util.List;

/**
 * Prepares objects that were applied on the server side, as by Flux, for {@code kubectl apply}. Without the annotation of the last manifest,
 * kubectl would keep each field that the new manifest leaves out. Flux removes the annotation at its next sync.
 */
final class LastApplied {
    private LastApplied() {}

    static void record(Cluster cluster, List<Document> live) {
        List<Document> lacking = live.stream()
                .filter(AppliedManifest::isServerSide)
                .filter(object -> GitOps.manager(object) != null)
                .toList();
        if (!lacking.isEmpty()) {
            cluster.kube()
                    .write(
                            "record the last applied manifests",
                            () -> cluster.live(lacking).stream().noneMatch(AppliedManifest::isServerSide),
                            "",
                            YamlWriter.write(lacking.stream()
                                    .map(AppliedManifest::of)
                                    .map(TrackingMarks::without)
                                    .toList()),
                            "apply",
                            "set-last-applied",
                            "--create-annotation",
                            "-f",
                            "-");
        }
    }
}
