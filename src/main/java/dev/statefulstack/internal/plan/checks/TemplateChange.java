package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.ChangedObject;
import dev.statefulstack.internal.plan.Rollout;
import dev.statefulstack.internal.plan.Rotations;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.diff.Difference;
import dev.statefulstack.internal.plan.steps.RequiredSecrets;
import java.util.List;

/** A StatefulSet's pod template: any difference replaces pods, one at a time. */
public final class TemplateChange {
    /** The path of the verdicts about a pod template. */
    public static final String PATH = "spec.template";

    private static final Rule ROLLS = Rule.info(
            "sts-rolls",
            "any change to the pod template replaces all pods, one at a time: each must be ready before the next is replaced"
                    + " (with podManagementPolicy: Parallel, minReadySeconds counts only from Kubernetes 1.34 on)."
                    + " Kubernetes starts at the highest ordinal and ignores PodDisruptionBudgets, so do not drain nodes meanwhile;"
                    + " in a generated stack, statefulstack apply evicts the pods, and the leader last",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go getPatch; kubernetes/kubernetes pkg/controller/history EqualRevision");
    private static final Rule ON_DELETE = Rule.info(
            "sts-on-delete",
            "with the strategy OnDelete, a pod gets the new template only when it is deleted",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_control.go updateStatefulSet");

    public static final Rule MAY_STAY_PENDING = Rule.warning(
            "sts-spread-may-block",
            "a restarted pod stays Pending if it shares its node with another member, and its volume is tied to that node or no"
                    + " other node is free",
            "kubernetes/kubernetes pkg/scheduler/framework/plugins/interpodaffinity/filtering.go, podtopologyspread/filtering.go");

    /** More would hide the verdicts that matter. */
    private static final int SHOWN = 20;

    private TemplateChange() {}

    public static void check(ChangedObject subject, StatefulSetPair set, Rotations rotations) {
        List<Difference> differences = subject.below("spec", "template");
        if (differences.isEmpty()) {
            return;
        }
        Workload after = set.after();
        Rollout rollout = Rollout.of(set.before(), after, subject.kubernetes());
        Spot spot = spot(subject, differences);
        RequiredSpread.check(subject, set, spot);
        if (after.isOnDelete()) {
            subject.add(
                    Effect.IN_PLACE,
                    ON_DELETE,
                    spot,
                    fields(differences),
                    RequiredSecrets.of(set.pair(), rotations)
                            .check()
                            .after(
                                    "replace-pods:" + after.name(),
                                    "Replace the pods of " + after.document() + " when you are ready.",
                                    Actions.replace(after, rollout.pods())));
            return;
        }
        boolean isDown = !rollout.pods().isEmpty() && subject.versions().isSingleInstance(after);
        subject.verdicts()
                .add(new Verdict(
                        rollout.pods().isEmpty() ? Effect.IN_PLACE : Effect.ROLLS,
                        ROLLS,
                        spot,
                        rollout.pods().isEmpty()
                                ? fields(differences)
                                        + (set.before().replicas() == 0 || after.replicas() == 0
                                                ? "\nthe pods get it when they start"
                                                : "\nall pods above the partition are new, so none is replaced")
                                : fields(differences) + "\n" + rollout.text(),
                        RequiredSecrets.of(set.pair(), rotations)
                                .check()
                                .then(Actions.rolled(after))
                                .withDowntime(isDown ? "its only pod restarts" : ""),
                        rollout.pods().size()));
    }

    /** The position of the first changed field represents all of them. */
    static Spot spot(ChangedObject subject, List<Difference> differences) {
        Spot first = subject.pair().spot(differences.getFirst());
        return new Spot(subject.pair(), PATH, first.before(), first.after());
    }

    /** One line for each field. */
    static String fields(List<Difference> differences) {
        StringBuilder text = new StringBuilder();
        int shown = 0;
        for (Difference difference : differences) {
            if (shown == SHOWN) {
                text.append("\n... and ").append(differences.size() - SHOWN).append(" more");
                break;
            }
            text.append(shown++ == 0 ? "" : "\n")
                    .append(name(difference))
                    .append(": ")
                    .append(difference.values());
        }
        return text.toString();
    }

    private static String name(Difference difference) {
        int from = difference.startsWith("spec", "template", "spec") ? 3 : 2;
        return difference.path(from);
    }
}
