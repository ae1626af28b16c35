package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Amount;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.ChangedObject;
import dev.statefulstack.internal.plan.Rollout;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.ResourceType;
import dev.statefulstack.internal.plan.action.Selection;
import dev.statefulstack.internal.plan.diff.Difference;
import dev.statefulstack.internal.plan.diff.Values;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.Recreation;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.ArrayList;
import java.util.List;

/**
 * A StatefulSet: what may change, and what a change does. Source: pkg/apis/apps/validation/validation.go
 * ValidateStatefulSetUpdate, pkg/controller/statefulset.
 */
public record StatefulSetChange(ChangedObject subject, Workload before, Workload after) {
    private static final String SOURCE =
            "kubernetes/kubernetes pkg/apis/apps/validation/validation.go ValidateStatefulSetUpdate";

    private static final Rule IMMUTABLE = Rule.fatal(
            "sts-immutable-field",
            "the field is immutable, so the API server rejects the whole update, including all other changes to the StatefulSet",
            SOURCE);
    private static final Rule HISTORY = Rule.fatal(
            "sts-revision-history-limit",
            "the field is immutable before Kubernetes 1.33, so the API server rejects the whole update",
            SOURCE);
    private static final Rule STRATEGY_KEPT = Rule.warning(
            "sts-rolling-update-kept",
            "the API server has defaulted the block rollingUpdate; client-side apply keeps it next to the type"
                    + " OnDelete, and the API server rejects the combination",
            "k8s.io/api apps/v1 types.go: updateStrategy has no patch strategy; " + SOURCE);
    private static final Rule FALLS_BACK = Rule.warning(
            "sts-replicas-removed",
            "client-side apply removes a field that it set before, and the API server then defaults replicas to 1",
            "kubernetes/kubernetes pkg/apis/apps/v1/defaults.go SetDefaults_StatefulSet");
    private static final Rule ORDINALS = Rule.error(
            "sts-ordinals-moved",
            "pods outside the new range are deleted when the new pods are ready; the new pods have other names and"
                    + " empty volumes",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_control.go updateStatefulSet");
    private static final Rule WHEN_SCALED = Rule.warning(
            "sts-claims-deleted-when-scaled",
            "scaling from 3 to 2 and back gives member 2 an empty volume",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go updateClaimOwnerRefForSetAndPod");
    private static final Rule WHEN_DELETED = Rule.warning(
            "sts-claims-deleted-with-set",
            "deleting the StatefulSet deletes all its PVCs",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go updateClaimOwnerRefForSetAndPod");
    private static final Rule MAX_UNAVAILABLE = Rule.warning(
            "sts-max-unavailable-dropped",
            "the API server drops the field while its feature gate is off: up to Kubernetes 1.34, and from 1.35.4 to 1.36",
            "kubernetes/kubernetes pull requests 137904, 137926, 139466");
    private static final Rule MAX_UNAVAILABLE_MAJORITY = Rule.error(
            "sts-max-unavailable-over-majority",
            "a rolling restart stops so many members at the same time that the cluster loses its quorum",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_control.go updateStatefulSet");
    private static final Rule PARTITION = Rule.info(
            "sts-partition-raised",
            "pods below the partition keep the old template, even when they are recreated",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go newVersionedStatefulSetPod");
    private static final Rule ROLLS_HELD = Rule.info(
            "sts-rolls-held-pods",
            "pods that the partition or OnDelete held back are now replaced, one at a time",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_control.go updateStatefulSet");

    private static final Rule OF_HELM = Rule.warning(
            "sts-made-by-helm",
            "Helm writes no last-applied annotation, so kubectl apply keeps the fields that the new manifest omits; a probe"
                    + " with a different handler then has two, and the API server rejects it",
            "Kubernetes documentation: declarative management of objects; kubectl 1.35.4, tried");

    private static final KubernetesVersion HISTORY_MUTABLE = new KubernetesVersion(33);

    /** In 1.35 the feature was on up to the third patch only, so nothing can rely on it there. */
    private static final KubernetesVersion MAX_UNAVAILABLE_ON = new KubernetesVersion(37);

    /** The number of fields that a verdict lists. */
    private static final int SHOWN = 3;

    public void check() {
        boolean recreated = immutable();
        if (!recreated) {
            ofHelm();
        }
        for (Difference difference : subject.below("spec")) {
            switch (difference.segment(1)) {
                case "revisionHistoryLimit" -> history(difference);
                case "updateStrategy" -> strategy(difference);
                case "persistentVolumeClaimRetentionPolicy" -> retention(difference);
                case "ordinals" -> ordinals(difference);
                case "minReadySeconds" -> subject.inPlace(difference, "");
                case "replicas",
                        "template",
                        "selector",
                        "serviceName",
                        "podManagementPolicy",
                        "volumeClaimTemplates" -> {
                    // Checked by immutable(), TemplateChange and ScaleChange.
                }
                default ->
                    subject.add(
                            Effect.REJECTED,
                            IMMUTABLE,
                            difference,
                            difference.values() + ": the field is immutable, or a StatefulSet does not have it");
            }
        }
        if (Nodes.find(after.document().root(), "spec", "replicas") == null
                && Nodes.find(before.document().root(), "spec", "replicas") != null) {
            replicasRemoved();
        }
    }

    /** Reports the fields that would remain when a StatefulSet is migrated away from Helm. */
    private void ofHelm() {
        List<String> left = new ArrayList<>();
        fieldsLeft().forEach(difference -> left.add(difference.path(1)));
        if (!left.isEmpty()) {
            subject.add(
                    Effect.AT_RISK,
                    OF_HELM,
                    subject.pair().spot("metadata", "labels"),
                    "Helm created the StatefulSet, and these fields would stay: " + Counts.first(SHOWN, left),
                    removeHelmRecords(new Recreation(before, after, subject).remedy()));
        }
    }

    /** Helm stores its release records in Secrets, and {@code helm uninstall} deletes all objects of a release. */
    private Fix removeHelmRecords(Fix fix) {
        String release = Nodes.text(before.document().root(), "metadata", "labels", Labels.INSTANCE);
        return release.isEmpty() || !new StatefulSetPair(subject.pair(), before, after).leavesHelm()
                ? fix
                : fix.after(
                        "delete-helm-records",
                        "When you are sure that you will not roll back, delete Helm's release records. Do not run helm uninstall: it"
                                + " would delete these objects.",
                        List.of(Actions.delete(
                                        before.document(),
                                        Selection.matching("owner=helm,name=" + release, ResourceType.SECRET))
                                .endingRollback()));
    }

    private List<Difference> fieldsLeft() {
        List<Difference> left = new ArrayList<>();
        if (new StatefulSetPair(subject.pair(), before, after).leavesHelm()) {
            left.addAll(subject.below("spec"));
            left.removeIf(difference -> difference.after() != null);
        }
        return left;
    }

    /** Whether the old StatefulSet is deleted first, so that none of its fields remain. */
    public boolean isRecreated() {
        return !immutableFields().isEmpty() || !fieldsLeft().isEmpty();
    }

    /** Reports changes to immutable fields, and returns whether there are any. */
    private boolean immutable() {
        List<Difference> rejected = immutableFields();
        if (rejected.isEmpty()) {
            return false;
        }
        Fix fix = removeHelmRecords(new Recreation(before, after, subject).remedy());
        for (Difference difference : rejected) {
            subject.add(Effect.REJECTED, IMMUTABLE, difference, difference.values(), fix);
        }
        return true;
    }

    private List<Difference> immutableFields() {
        List<Difference> rejected = new ArrayList<>();
        for (String field : List.of("serviceName", "podManagementPolicy", "selector", "volumeClaimTemplates")) {
            rejected.addAll(subject.below("spec", field));
        }
        return rejected;
    }

    private void history(Difference difference) {
        if (subject.kubernetes().isAtLeast(HISTORY_MUTABLE)) {
            subject.inPlace(difference, "");
        } else {
            subject.add(
                    Effect.REJECTED,
                    HISTORY,
                    difference,
                    difference.values() + " on Kubernetes " + subject.kubernetes(),
                    "keep the old value until the cluster runs Kubernetes " + HISTORY_MUTABLE);
        }
    }

    // ---- how pods are updated

    private void strategy(Difference difference) {
        switch (difference.path(2)) {
            case "type" -> type(difference);
            case "rollingUpdate.partition" -> partition(difference);
            case "rollingUpdate.maxUnavailable" -> maxUnavailable(difference);
            default -> {
                if (!difference.startsWith("spec", "updateStrategy", "rollingUpdate") || isKeptRollingUpdate()) {
                    subject.inPlace(difference, "");
                }
            }
        }
    }

    private boolean isKeptRollingUpdate() {
        return !before.isOnDelete() && !after.isOnDelete();
    }

    private void type(Difference difference) {
        if (!after.isOnDelete()) {
            Rollout rollout = Rollout.of(before, after, subject.kubernetes());
            if (subject.below("spec", "template").isEmpty()) {
                subject.verdicts()
                        .add(new Verdict(
                                Effect.ROLLS,
                                ROLLS_HELD,
                                subject.pair().spot(difference),
                                difference.values() + "; for pods with an older template: " + rollout.text(),
                                Fix.steps().then(Actions.rolled(after)),
                                0));
            } else {
                subject.inPlace(difference, "");
            }
            return;
        }
        boolean filledIn = Nodes.find(before.document().root(), "spec", "updateStrategy", "type") == null;
        boolean cleared = Nodes.find(after.document().root(), "spec", "updateStrategy", "rollingUpdate") != null;
        if (filledIn && !cleared) {
            subject.add(
                    Effect.REJECTED,
                    STRATEGY_KEPT,
                    difference,
                    difference.values() + ": rejected with client-side apply",
                    "set rollingUpdate: null next to the type, or apply with --server-side");
        } else {
            subject.inPlace(difference, "pods are updated only when you delete them");
        }
    }

    private void partition(Difference difference) {
        int old = Nodes.integer(before.document().root(), 0, "spec", "updateStrategy", "rollingUpdate", "partition");
        int now = Nodes.integer(after.document().root(), 0, "spec", "updateStrategy", "rollingUpdate", "partition");
        if (now > old) {
            subject.add(Effect.NOTHING, PARTITION, difference, difference.values() + ": no pod changes now");
        } else if (subject.below("spec", "template").isEmpty()) {
            Rollout all = Rollout.of(before, after, subject.kubernetes());
            List<String> pods = new ArrayList<>(all.pods());
            pods.removeIf(pod -> ordinal(pod) >= after.firstOrdinal() + old);
            Rollout released = new Rollout(after, pods, subject.kubernetes());
            subject.verdicts()
                    .add(new Verdict(
                            Effect.ROLLS,
                            ROLLS_HELD,
                            subject.pair().spot(difference),
                            difference.values() + "; for pods with an older template: " + released.text(),
                            Fix.steps().then(Actions.rolled(after)),
                            pods.size()));
        } else {
            subject.inPlace(difference, "more pods get the new template");
        }
    }

    private static int ordinal(String pod) {
        return Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1));
    }

    private void maxUnavailable(Difference difference) {
        if (!subject.kubernetes().isAtLeast(MAX_UNAVAILABLE_ON)) {
            subject.add(
                    Effect.IGNORED,
                    MAX_UNAVAILABLE,
                    difference,
                    difference.values() + " on Kubernetes " + subject.kubernetes() + ": still one pod at a time",
                    "remove the field; it would take effect after a Kubernetes upgrade");
            return;
        }
        int most = (after.replicas() - 1) / 2;
        Amount amount = Amount.of(
                Nodes.find(after.document().root(), "spec", "updateStrategy", "rollingUpdate", "maxUnavailable"));
        int wanted = amount == null ? 1 : Math.max(1, amount.down(after.replicas()));
        if (wanted > most && VoterList.isOf(after, subject.versions().after())) {
            subject.add(
                    Effect.AT_RISK,
                    MAX_UNAVAILABLE_MAJORITY,
                    difference,
                    difference.values() + ": " + after.replicas() + " voting members tolerate "
                            + Counts.of(most, "failure"),
                    "remove the field, or set it to " + Math.max(1, most) + " at most");
        } else {
            subject.inPlace(difference, "from the next rollout on");
        }
    }

    // ---- members and their volumes

    private void retention(Difference difference) {
        String value = difference.after() == null ? "" : Values.show(difference.after());
        boolean scaled = difference.segment(2).equals("whenScaled");
        if (value.equals("Delete")) {
            subject.add(
                    Effect.AT_RISK,
                    scaled ? WHEN_SCALED : WHEN_DELETED,
                    difference,
                    difference.values() + "; it takes effect immediately, on the existing PVCs",
                    "keep Retain, and delete a member's PVCs manually once its data is elsewhere");
        } else {
            subject.inPlace(difference, "it takes effect immediately, on the existing PVCs");
        }
    }

    private void ordinals(Difference difference) {
        StatefulSetPair set = new StatefulSetPair(subject.pair(), before, after);
        subject.add(
                Effect.AT_RISK,
                ORDINALS,
                difference,
                difference.values() + ": adds " + String.join(", ", set.addedPods()) + "; removes "
                        + String.join(", ", set.removedPods()) + "; keeps "
                        + set.keptPods() + " of " + Counts.of(before.replicas(), "member"),
                "raise replicas first, move data and votes to the new members, then raise the first ordinal by one "
                        + "member at a time; change every list that names members too");
    }

    private void replicasRemoved() {
        subject.add(
                Effect.AT_RISK,
                FALLS_BACK,
                subject.pair().spot("spec", "replicas"),
                "the field was removed, so replicas changes from " + before.replicas() + " to 1",
                "keep the field; to hand it to an autoscaler, first remove it from kubectl's last-applied annotation"
                        + " (kubectl apply edit-last-applied)");
    }
}
