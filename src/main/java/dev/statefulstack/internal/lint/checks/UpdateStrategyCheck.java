package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Amount;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.plan.KubernetesVersion;

/** Checks the update strategy of StatefulSets. */
final class UpdateStrategyCheck implements ManifestCheck {
    private static final Rule HOLDS_ALL = Rule.warning(
            "update-partition-holds-all",
            "pods below the partition keep the old template, so changes never reach any pod",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go newVersionedStatefulSetPod");
    private static final Rule IGNORED = Rule.warning(
            "max-unavailable-ignored",
            "the API server drops the field while the feature gate MaxUnavailableStatefulSet is disabled, and pods are"
                    + " replaced one by one",
            "kubernetes/kubernetes pkg/registry/apps/statefulset/strategy.go");
    private static final Rule BREAKS_QUORUM = Rule.error(
            "max-unavailable-breaks-quorum",
            "a rolling restart may stop so many voters at once that the quorum is lost",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_control.go");
    private static final Rule ON_DELETE = Rule.error(
            "on-delete-with-rolling-update",
            "the API server rejects the StatefulSet",
            "kubernetes/kubernetes pkg/apis/apps/validation/validation.go ValidateStatefulSetSpec");

    /** The first version in which the field works by default, except for a few early releases of 1.35. */
    private static final KubernetesVersion MAX_UNAVAILABLE = new KubernetesVersion(37);

    private static final String PATH = "spec.updateStrategy.rollingUpdate.";

    @Override
    public void check(Inventory all) {
        for (Workload set : all.sets()) {
            Node rolling = Nodes.find(set.document().root(), "spec", "updateStrategy", "rollingUpdate");
            if (rolling == null) {
                continue;
            }
            if (Nodes.text(set.document().root(), "spec", "updateStrategy", "type")
                    .equals("OnDelete")) {
                set.report(
                        ON_DELETE,
                        "spec.updateStrategy.rollingUpdate",
                        "updateStrategy has both rollingUpdate and the type OnDelete",
                        "remove rollingUpdate");
            }
            partition(set, Nodes.integer(rolling, 0, "partition"));
            Amount most = Amount.of(Nodes.find(rolling, "maxUnavailable"));
            if (most != null) {
                maxUnavailable(set, most, all);
            }
        }
    }

    private static void partition(Workload set, int partition) {
        if (set.replicas() > 0 && partition >= set.replicas()) {
            set.report(
                    HOLDS_ALL,
                    PATH + "partition",
                    "the partition is " + partition + ", and the StatefulSet has " + Counts.of(set.replicas(), "pod"),
                    "use 0, or a number below " + set.replicas());
        }
    }

    private static void maxUnavailable(Workload set, Amount most, Inventory all) {
        KubernetesVersion version = all.version();
        if (version != null && !version.isAtLeast(MAX_UNAVAILABLE) && most.down(set.replicas()) > 1) {
            set.report(
                    IGNORED,
                    PATH + "maxUnavailable",
                    "Kubernetes " + version + " drops the field",
                    "remove the field, or enable the feature gate");
        }
        Quorum.Voters voters = Quorum.votersOf(set, all);
        if (voters != null) {
            int tolerated = (voters.of(set) - 1) / 2;
            int stopped = most.down(set.replicas());
            if (voters.of(set) > 2 && stopped > tolerated) {
                set.report(
                        BREAKS_QUORUM,
                        PATH + "maxUnavailable",
                        stopped + " of " + voters.of(set) + " voters may be stopped at the same time",
                        "use 1");
            }
        }
    }
}
