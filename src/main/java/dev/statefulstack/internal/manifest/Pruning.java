package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The annotations that tell Argo CD, Flux and Helm what to do with an object that has left the manifests. Source: Argo CD
 * documentation, sync options and compare options; fluxcd/pkg ssa/manager_delete.go, which reads them from the live object,
 * as does helm/helm pkg/kube/client.go.
 */
public final class Pruning {
    public static final String HELM_POLICY = "helm.sh/resource-policy";
    public static final String HELM_KEEP = "keep";

    private static final String SYNC_OPTIONS = "argocd.argoproj.io/sync-options";
    private static final String NO_PRUNE = "Prune=false";

    /** Without it, an object that may not be pruned leaves its Application OutOfSync. */
    private static final String COMPARE_OPTIONS = "argocd.argoproj.io/compare-options";

    private static final String IGNORE = "IgnoreExtraneous";
    private static final String FLUX_FORCE = "kustomize.toolkit.fluxcd.io/force";
    private static final String FLUX = "kustomize.toolkit.fluxcd.io/prune";
    private static final String DISABLED = "disabled";

    private Pruning() {}

    /** The annotations to set on an object that has these. Other options of Argo CD stay, and so does a choice about pruning. */
    public static Map<String, String> exemption(Map<String, String> annotations) {
        Map<String, String> exemption = new LinkedHashMap<>();
        exemption.put(COMPARE_OPTIONS, with(annotations.get(COMPARE_OPTIONS), IGNORE, IGNORE));
        exemption.put(SYNC_OPTIONS, with(annotations.get(SYNC_OPTIONS), "Prune=", NO_PRUNE));
        exemption.put(FLUX, annotations.getOrDefault(FLUX, DISABLED));
        return exemption;
    }

    /**
     * The annotations to set on a Job that has these. A superseded Job leaves Argo CD in sync, and may be pruned. An overlay changes the
     * immutable template under the same name, so Flux must recreate the Job. Source: fluxcd/kustomize-controller docs/spec/v1/kustomizations.md, "Force".
     */
    public static Map<String, String> ofJob(Map<String, String> annotations) {
        Map<String, String> added = new LinkedHashMap<>();
        added.put(COMPARE_OPTIONS, with(annotations.get(COMPARE_OPTIONS), IGNORE, IGNORE));
        added.put(FLUX_FORCE, annotations.getOrDefault(FLUX_FORCE, "enabled"));
        return added;
    }

    private static String with(@Nullable String options, String prefix, String option) {
        if (options == null || options.isBlank()) {
            return option;
        }
        return options.contains(prefix) ? options : options + "," + option;
    }

    public static boolean isExemptInArgoCd(Document document) {
        return Nodes.text(document.root(), "metadata", "annotations", SYNC_OPTIONS)
                .contains(NO_PRUNE);
    }

    /**
     * Whether a chart must add {@link #HELM_POLICY}. Unlike the other tools, Helm always prunes, so it must also keep the kinds
     * whose deletion deletes data. The user's own policy stays.
     */
    private static boolean needsExemptionInHelm(Document document) {
        boolean holdsData = Nodes.text(document.root(), "apiVersion").equals("v1")
                && document.kind().matches("Namespace|PersistentVolume|PersistentVolumeClaim");
        return (holdsData || isExemptInArgoCd(document) || isExemptInFlux(document))
                && Nodes.find(document.root(), "metadata", "annotations", HELM_POLICY) == null;
    }

    /** Returns the object as a generated chart has it. */
    public static MapNode inChart(Document document) {
        return needsExemptionInHelm(document)
                ? document.root().withAt(ScalarNode.string(HELM_KEEP), "metadata", "annotations", HELM_POLICY)
                : document.root();
    }

    /** Whether Helm keeps the object when it leaves the chart. */
    public static boolean isExemptInHelm(Document document) {
        return Nodes.text(document.root(), "metadata", "annotations", HELM_POLICY)
                .equals(HELM_KEEP);
    }

    public static boolean isExemptInFlux(Document document) {
        return Nodes.text(document.root(), "metadata", "annotations", FLUX).equals(DISABLED)
                || Nodes.text(document.root(), "metadata", "labels", FLUX).equals(DISABLED);
    }
}
