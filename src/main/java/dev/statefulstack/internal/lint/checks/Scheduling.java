package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.List;

/** Checks how members are spread over Kubernetes nodes. */
final class Scheduling implements ManifestCheck {
    private static final Rule MISSES_SELF = Rule.warning(
            "spread-selector-misses-self",
            "the constraint does not select its own pods, so it never applies",
            "kubernetes/kubernetes pkg/api/pod/warnings.go; kube-scheduler PodTopologySpread");
    private static final Rule NO_SPREAD = Rule.info(
            "no-spread",
            "several members may run on the same node and fail together",
            "kube-scheduler PodTopologySpread: default constraints");

    @Override
    public void check(Inventory all) {
        for (Workload workload : all.workloads()) {
            List<MapNode> constraints = Nodes.maps(workload.template(), "spec", "topologySpreadConstraints");
            for (MapNode constraint : constraints) {
                spread(workload, constraint);
            }
            Node apart = Nodes.find(workload.template(), "spec", "affinity", "podAntiAffinity");
            if (apart != null) {
                apart(workload, apart);
            }
            if (workload.isStatefulSet() && workload.replicas() > 1 && constraints.isEmpty() && apart == null) {
                workload.report(
                        NO_SPREAD,
                        "spec.template.spec",
                        "nothing spreads the " + workload.replicas() + " pods of " + workload.name() + " over nodes",
                        "add topologySpreadConstraints or podAntiAffinity with the StatefulSet's pod labels");
            }
        }
    }

    private static void spread(Workload workload, MapNode constraint) {
        Node selector = constraint.get("labelSelector");
        boolean legible = selector == null || Nodes.find(selector, "matchExpressions") == null;
        if (legible
                && (selector == null
                        || !workload.podLabels()
                                .entrySet()
                                .containsAll(
                                        Nodes.strings(selector, "matchLabels").entrySet()))) {
            workload.report(
                    MISSES_SELF,
                    selector == null ? constraint : selector,
                    "spec.template.spec.topologySpreadConstraints",
                    selector == null
                            ? "the spread constraint has no labelSelector"
                            : "the spread constraint counts pods with " + Nodes.strings(selector, "matchLabels")
                                    + ", but the pod template has " + workload.podLabels(),
                    "use the labels of the pod template");
        }
    }

    /** Anti-affinity to other pods is legitimate, but a term without a selector matches no pod. */
    private static void apart(Workload workload, Node apart) {
        for (MapNode term : Nodes.maps(apart, "requiredDuringSchedulingIgnoredDuringExecution")) {
            term(workload, term);
        }
        for (MapNode weighted : Nodes.maps(apart, "preferredDuringSchedulingIgnoredDuringExecution")) {
            if (weighted.get("podAffinityTerm") instanceof MapNode term) {
                term(workload, term);
            }
        }
    }

    private static void term(Workload workload, MapNode term) {
        if (term.get("labelSelector") == null) {
            workload.report(
                    MISSES_SELF,
                    term,
                    "spec.template.spec.affinity.podAntiAffinity",
                    "the anti-affinity rule has no labelSelector",
                    "use the labels of the pod template");
        }
    }
}
