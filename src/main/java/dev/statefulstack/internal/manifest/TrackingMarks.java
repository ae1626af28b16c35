package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;

/** The labels and annotations that Argo CD and Flux add to each manifest before they apply it. */
public final class TrackingMarks {
    /** {@code APPLICATION:GROUP/KIND:NAMESPACE/NAME}. Source: argoproj/argo-cd docs/user-guide/resource_tracking.md. */
    public static final String ARGO_ID = "argocd.argoproj.io/tracking-id";

    public static final String ARGO_LABEL = "argocd.argoproj.io/instance";
    public static final String FLUX_NAME = "kustomize.toolkit.fluxcd.io/name";
    public static final String FLUX_NAMESPACE = "kustomize.toolkit.fluxcd.io/namespace";

    private static final List<String> ALL =
            List.of(ARGO_ID, "argocd.argoproj.io/installation-id", ARGO_LABEL, FLUX_NAME, FLUX_NAMESPACE);

    private TrackingMarks() {}

    /** Returns the manifest as it is in Git. */
    public static MapNode without(MapNode applied) {
        if (!(applied.get("metadata") instanceof MapNode original)) {
            return applied;
        }
        MapNode metadata = original;
        for (String field : List.of("labels", "annotations")) {
            if (original.get(field) instanceof MapNode marks) {
                metadata = metadata.with(
                        field,
                        new MapNode(marks.entries().stream()
                                .filter(entry -> !ALL.contains(entry.key().text()))
                                .toList()));
            }
        }
        return applied.with("metadata", metadata);
    }
}
