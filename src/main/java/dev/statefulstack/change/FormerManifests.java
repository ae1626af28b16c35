package dev.statefulstack.change;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Pruning;
import dev.statefulstack.plan.Labels;
import dev.statefulstack.tree.MapNode;
import java.util.Collections;

/** Manifests without the annotations that commit 9945a91a did not generate. A journal of that commit has the digest of these. */
@Internal
public final class FormerManifests {
    private FormerManifests() {}

    public static Snapshot of(Snapshot manifests) {
        return manifests.with(
                manifests.documents().stream().map(FormerManifests::former).toList());
    }

    private static Document former(Document document) {
        if (!(document.root().get("metadata") instanceof MapNode metadata)
                || !(metadata.get("annotations") instanceof MapNode annotations)) {
            return document;
        }
        MapNode rest = annotations.with(Labels.ENVIRONMENT, null);
        if (document.isGenerated() && document.kind().equals("Job")) {
            for (String key : Pruning.ofJob(Collections.emptyMap()).keySet()) {
                rest = rest.with(key, null);
            }
        }
        if (rest.entries().size() == annotations.entries().size()) {
            return document;
        }
        MapNode root = document.root()
                .with("metadata", metadata.with("annotations", rest.entries().isEmpty() ? null : rest));
        return new Document(root, document.origin(), document.namespace(), document.kustomized());
    }
}
