package dev.statefulstack.change;

import dev.statefulstack.check.Rule;
import dev.statefulstack.manifest.Amount;
import dev.statefulstack.manifest.Nodes;
import dev.statefulstack.manifest.Workload;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.plan.Labels;
import java.util.ArrayList;
import java.util.List;

/**
 * A StatefulSet: what may change, and what a change does. Source: pkg/apis/apps/validation/validation.go
 * ValidateStatefulSetUpdate, pkg/controller/statefulset.
 */
record StatefulSetChange(ChangedObject subject, Workload before, Workload after) {
    private static final String SOURCE =
            "kubernetes/kubernetes pkg/apis/apps/validation/validation.go ValidateStatefulSetUpdate";

    private static final Rule IMMUTABLE = Rule.fatal(
            "sts-immutable-field",
            "the API server refuses the whole update, and with it every other change of the set",
            SOURCE);
    private static final Rule HISTORY = Rule.fatal(
            "sts-revision-history-limit",
            "below Kubernetes 1.33 the field cannot change, and the API server refuses the whole update",
            SOURCE);
    private static final Rule STRATEGY_KEPT = Rule.warning(
            "sts-rolling-update-kept",
            "the server had filled in the block rollingUpdate; client-side apply leaves it beside the type"
                    + " OnDelete, and the API server refuses the combination",
            "k8s.io/api apps/v1 types.go: updateStrategy has no patch strategy; " + SOURCE);
    private static final Rule FALLS_BACK = Rule.warning(
            "sts-replicas-removed",
            "a client-side apply that set the field before removes it, and the server fills in 1",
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
            "deleting the set deletes all its volumes",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go updateClaimOwnerRefForSetAndPod");
    private static final Rule MAX_UNAVAILABLE = Rule.warning(
            "sts-max-unavailable-dropped",
            "the API server drops the field where the feature is off: up to 1.34, and from 1.35.4 to 1.36",
            "kubernetes/kubernetes pull requests 137904, 137926, 139466");
    private static final Rule MAX_UNAVAILABLE_MAJORITY = Rule.error(
            "sts-max-unavailable-over-majority",
            "a rolling restart stops so many members at the same time that no majority is left",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_control.go updateStatefulSet");
    private static final Rule PARTITION = Rule.info(
            "sts-partition-raised",
            "pods below the partition keep the old template, also when they are created again",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go newVersionedStatefulSetPod");
    private static final Rule ROLLS_HELD = Rule.info(
            "sts-rolls-held-pods",
            "pods that the partition held back are now replaced",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_control.go updateStatefulSet");

    private static final Rule OF_HELM = Rule.warning(
            "sts-made-by-helm",
            "Helm leaves no record that kubectl apply could compare with, so fields that the new manifest leaves out"
                    + " stay; a probe that asks in another way then has two ways, and the API server refuses it",
            "Kubernetes documentation: declarative management of objects; kubectl 1.35.4, tried");

    private static final KubernetesVersion HISTORY_MUTABLE = new KubernetesVersion(33);

    /** In 1.35 the feature was on up to the third patch only, so nothing can rely on it there. */
    private static final KubernetesVersion MAX_UNAVAILABLE_ON = new KubernetesVersion(37);

    /** So many fields are named. */
    private static final int SHOWN = 3;

    void check() {
        boolean recreated = immutable();
        if (!recreated) {
            ofHelm();
        }
        for (Difference difference : subject.below("spec")) {
            switch (difference.behind(1)) {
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
                    // Seen below, or by those who look at templates and at numbers of members.
                }
                default ->
                    subject.add(
                            Effect.REJECTED,
                            IMMUTABLE,
                            difference,
                            difference.values() + ": no field that may change, or none that a StatefulSet has");
            }
        }
        if (Nodes.find(after.document().root(), "spec", "replicas") == null
                && Nodes.find(before.document().root(), "spec", "replicas") != null) {
            fallsBack();
        }
    }

    /** A set that Helm made, and that somebody else goes on with. */
    private void ofHelm() {
        List<String> left = new ArrayList<>();
        fieldsLeft().forEach(difference -> left.add(difference.path(1)));
        if (!left.isEmpty()) {
            subject.add(
                    Effect.AT_RISK,
                    OF_HELM,
                    subject.pair().spot("metadata", "labels"),
                    "Helm made the set, and these fields would stay: "
                            + String.join(", ", left.subList(0, Math.min(SHOWN, left.size())))
                            + (left.size() > SHOWN ? " and " + (left.size() - SHOWN) + " more" : ""),
                    forget(new Recreation(before, after, subject).remedy()));
        }
    }

    /** Helm keeps what it knows of a release in Secrets, and deletes all that it made when somebody uninstalls it. */
    private Remedy forget(Remedy remedy) {
        String release = Nodes.text(before.document().root(), "metadata", "labels", Labels.INSTANCE);
        return release.isEmpty() || !new StatefulSetPair(subject.pair(), before, after).leavesHelm()
                ? remedy
                : remedy.after(
                        "When you are sure that you do not go back, let Helm forget the release. Do not uninstall it: Helm"
                                + " would delete these objects.",
                        List.of(Actions.call(
                                before.document(), "delete", "secret", "-l", "owner=helm,name=" + release).endingRollback()));
    }

    private List<Difference> fieldsLeft() {
        List<Difference> left = new ArrayList<>();
        if (new StatefulSetPair(subject.pair(), before, after).leavesHelm()) {
            left.addAll(subject.below("spec"));
            left.removeIf(difference -> difference.after() != null);
        }
        return left;
    }

    /** Whether the old set is deleted first, so that nothing of it is left. */
    boolean isMadeAnew() {
        return !immutableFields().isEmpty() || !fieldsLeft().isEmpty();
    }

    /** Whether the set has to be made anew, because something in it cannot change. */
    private boolean immutable() {
        List<Difference> rejected = immutableFields();
        if (rejected.isEmpty()) {
            return false;
        }
        Remedy remedy = forget(new Recreation(before, after, subject).remedy());
        for (Difference difference : rejected) {
            subject.add(Effect.REJECTED, IMMUTABLE, difference, difference.values(), remedy);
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
                    "keep the old value until the cluster is at " + HISTORY_MUTABLE);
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
        return !Rollout.isOnDelete(before) && !Rollout.isOnDelete(after);
    }

    private void type(Difference difference) {
        if (!Rollout.isOnDelete(after)) {
            Rollout rollout = Rollout.of(before, after, subject.kubernetes());
            if (subject.below("spec", "template").isEmpty()) {
                subject.verdicts()
                        .add(new Verdict(
                                Effect.ROLLS,
                                ROLLS_HELD,
                                difference.at(subject.pair()),
                                difference.values() + "; those that are not at the latest template: " + rollout.text(),
                                Remedy.steps().then(Actions.rolled(after)),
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
                    difference.values() + ": refused by a client-side apply",
                    "write rollingUpdate: null beside the type, or apply with --server-side");
        } else {
            subject.inPlace(difference, "pods change only when somebody deletes them");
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
                            difference.at(subject.pair()),
                            difference.values() + "; those that are not at the latest template: " + released.text(),
                            Remedy.steps().then(Actions.rolled(after)),
                            pods.size()));
        } else {
            subject.inPlace(difference, "more pods take the new template");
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
                    "remove the field; it would take effect after an upgrade of the cluster");
            return;
        }
        int most = (after.replicas() - 1) / 2;
        Amount amount = Amount.of(
                Nodes.find(after.document().root(), "spec", "updateStrategy", "rollingUpdate", "maxUnavailable"));
        int wanted = amount == null ? 1 : Math.max(1, amount.down(after.replicas()));
        if (wanted > most && MemberList.isOf(after, subject.versions().after())) {
            subject.add(
                    Effect.AT_RISK,
                    MAX_UNAVAILABLE_MAJORITY,
                    difference,
                    difference.values() + ": " + after.replicas() + " members that vote survive the loss of " + most,
                    "remove the field, or set it to " + Math.max(1, most) + " at most");
        } else {
            subject.inPlace(difference, "from the next rollout on");
        }
    }

    // ---- members and their volumes

    private void retention(Difference difference) {
        String value = difference.after() == null ? "" : Values.show(difference.after());
        boolean scaled = difference.behind(2).equals("whenScaled");
        if (value.equals("Delete")) {
            subject.add(
                    Effect.AT_RISK,
                    scaled ? WHEN_SCALED : WHEN_DELETED,
                    difference,
                    difference.values() + "; it takes effect immediately, on the existing claims",
                    "keep Retain, and delete the claims of a member by hand once its data is elsewhere");
        } else {
            subject.inPlace(difference, "it takes effect immediately, on the existing claims");
        }
    }

    private void ordinals(Difference difference) {
        StatefulSetPair set = new StatefulSetPair(subject.pair(), before, after);
        subject.add(
                Effect.AT_RISK,
                ORDINALS,
                difference,
                difference.values() + ": " + String.join(", ", set.addedPods()) + " are new, "
                        + String.join(", ", set.removedPods()) + " go; "
                        + set.keptPods() + " of " + before.replicas() + " members stay",
                "raise replicas first, move data and votes to the new members, then raise the first ordinal by one "
                        + "member at a time; change every list that names members too");
    }

    private void fallsBack() {
        subject.add(
                Effect.AT_RISK,
                FALLS_BACK,
                subject.pair().spot("spec", "replicas"),
                "the field was removed: " + before.replicas() + " members become 1",
                "keep the field; to hand it to an autoscaler, first remove it from kubectl's last-applied annotation"
                        + " (kubectl apply edit-last-applied)");
    }
}
