package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.StoppedWorkloads;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Selection;
import dev.statefulstack.internal.plan.diff.Difference;
import dev.statefulstack.internal.plan.steps.Fix;
import java.util.List;

/** Keeps the pods of a Deployment whose manifest stops setting the replica count. */
public final class ReplicasHandover {
    private static final Rule HANDOVER = Rule.warning(
            "replicas-handed-over",
            "an apply removes the field that the last one has set, so without the step the Deployment shrinks to one pod",
            "Kubernetes documentation: horizontal pod autoscaling, migrating to it");

    private ReplicasHandover() {}

    /** Adds the step if the change needs it, and returns whether it does. That includes a former count of 1, which equals the default. */
    public static boolean check(Pair pair, Verdicts verdicts) {
        if (!isIn(pair)) {
            return false;
        }
        verdicts.add(
                Effect.IN_PLACE,
                HANDOVER,
                pair.spot("spec", "replicas"),
                "the manifests no longer set the replica count; a step keeps the current one",
                Fix.steps()
                        .before(
                                "keep-replicas",
                                "Keep the current replica count for the autoscaler.",
                                List.of(new Action(
                                        new ActionKind.KeepReplicas(Selection.of(pair.document())), pair.document()))));
        return true;
    }

    /** Whether the step keeps this difference from happening. */
    public static boolean covers(Pair pair, Difference difference) {
        return difference.startsWith("spec", "replicas") && isIn(pair);
    }

    /** A stopped Deployment must fall back to one pod, because a HorizontalPodAutoscaler leaves zero alone. */
    private static boolean isIn(Pair pair) {
        Document before = pair.before();
        return before != null
                && new Workload(pair.document()).isAutoscaled()
                && Nodes.find(before.root(), "spec", "replicas") != null
                && !StoppedWorkloads.is(before);
    }
}
