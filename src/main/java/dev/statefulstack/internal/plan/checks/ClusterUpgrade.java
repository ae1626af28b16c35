package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.List;

/** The effects of a Kubernetes upgrade on existing StatefulSets. */
public record ClusterUpgrade(Versions versions, KubernetesVersion from, KubernetesVersion to, Verdicts verdicts) {
    private static final Rule VALIDATED = Rule.error(
            "cluster-upgrade-validates-templates",
            "Kubernetes 1.34 and later validate the pod template when a StatefulSet is created: the existing one keeps"
                    + " running, but it cannot be created again",
            "kubernetes/kubernetes pkg/apis/apps/validation/validation.go ValidatePodTemplateSpecForStatefulSet");
    private static final Rule STUCK = Rule.warning(
            "cluster-upgrade-parallel-stuck",
            "in Kubernetes 1.35.0 to 1.35.3, a broken pod of a StatefulSet with podManagementPolicy: Parallel blocks the"
                    + " update that would repair it",
            "kubernetes/kubernetes issue 137409");
    private static final Rule POD_INDEX = Rule.warning(
            "cluster-upgrade-pod-index",
            "pods that an older controller created do not have the label until they are created again, and"
                    + " variables that read it are empty",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go updateIdentity");
    private static final Rule DNS = Rule.info(
            "cluster-upgrade-dns-cache",
            "from Kubernetes 1.32 on, kubeadm's CoreDNS does not cache cluster-internal names, so new and removed members are"
                    + " visible immediately",
            "kubernetes/kubernetes pull request 128359");
    private static final Rule DEFAULTS = Rule.info(
            "cluster-upgrade-may-roll",
            "before Kubernetes 1.34, pod templates are compared after defaulting, so a control plane with a new default"
                    + " may start a rolling restart",
            "kubernetes/kubernetes feature StatefulSetSemanticRevisionComparison");

    private static final String INDEX_LABEL = "apps.kubernetes.io/pod-index";

    public void check() {
        List<StatefulSetPair> sets = versions.sets();
        if (sets.isEmpty() || from.equals(to)) {
            return;
        }
        if (passes(34)) {
            validated(sets);
        }
        for (StatefulSetPair set : sets) {
            if (to.minor() == 35 && from.minor() < 35 && set.after().isParallel()) {
                verdicts.add(
                        Effect.IN_PLACE,
                        STUCK,
                        set.pair().spot("spec", "podManagementPolicy"),
                        "Parallel, on 1.35",
                        "upgrade to 1.35.4 or later, or delete the broken pod manually");
            }
            if (passes(28) && Nodes.contains(set.after().document().root(), INDEX_LABEL)) {
                verdicts.add(
                        Effect.AT_RISK,
                        POD_INDEX,
                        set.pair().spot("spec", "template"),
                        "the pod template reads " + INDEX_LABEL,
                        Fix.steps()
                                .after(
                                        "restart-after-kubernetes-upgrade",
                                        "Restart these pods after the Kubernetes upgrade.",
                                        List.of(
                                                Actions.restart(set.after().document()),
                                                Actions.rolled(set.after().document()))));
            }
        }
        if (passes(32)) {
            verdicts.add(Effect.IN_PLACE, DNS, sets.getFirst().pair().spot(), from + " -> " + to);
        }
        if (from.compareTo(to) < 0 && to.minor() < 34) {
            verdicts.add(Effect.IN_PLACE, DEFAULTS, sets.getFirst().pair().spot(), from + " -> " + to);
        }
    }

    private boolean passes(int minor) {
        return from.minor() < minor && to.minor() >= minor;
    }

    private void validated(List<StatefulSetPair> sets) {
        for (StatefulSetPair set : sets) {
            for (Finding finding : Invalid.in(set.after().document(), to)) {
                verdicts.add(
                        Effect.AT_RISK,
                        VALIDATED,
                        set.pair().spot("spec", "template"),
                        finding.id() + ": " + finding.what(),
                        finding.fix());
            }
        }
    }
}
