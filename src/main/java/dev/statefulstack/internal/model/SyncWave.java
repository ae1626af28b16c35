package dev.statefulstack.internal.model;

import java.util.Map;

/**
 * The order in which Argo CD applies objects: those of a higher wave wait until all of the lower ones are healthy. A
 * StatefulSet is healthy when every pod is ready and all pods at or above its partition are updated; one with {@code OnDelete}
 * does not wait for their replacement.
 *
 * <p>Source: argoproj/argo-cd docs/user-guide/sync-waves.md; argoproj/gitops-engine pkg/health/health_statefulset.go.
 */
public final class SyncWave {
    public static final String ANNOTATION = "argocd.argoproj.io/sync-wave";

    private SyncWave() {}

    /** The wave of an object with these annotations. Source: argoproj/gitops-engine pkg/sync/syncwaves/waves.go. */
    public static int of(Map<String, String> annotations) {
        try {
            return Integer.parseInt(annotations.getOrDefault(ANNOTATION, "0"));
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
