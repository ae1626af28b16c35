package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.engine.ActionRunner;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.SetPods;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Write;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.List;
import java.util.Objects;

/**
 * Continues a step that has deleted a StatefulSet without its pods, and stopped before creating the new one. A pod that is lost meanwhile
 * does not return, so the health gate would wait forever. The former StatefulSet brings it back, and is then deleted again.
 */
record OrphanedPods(NumberedStepGroup group, ClusterSession session, ActionRunner runner) {
    /** Whether the action deletes a StatefulSet, and leaves its pods. */
    static boolean areLeftBy(Action action) {
        Document set = action.target();
        return set != null
                && set.kind().equals("StatefulSet")
                && action.kind() instanceof Write.Delete delete
                && delete.flags().contains(Write.Deletion.Flag.ORPHAN);
    }

    /** Creates the former StatefulSet of a deletion again, if it is absent and lacks a pod. */
    void bringBackLost(StepPosition deletion) {
        Workload former = before(deletion);
        // With another selector, the pods have been relabeled for the new StatefulSet.
        boolean adoptsPods = AppliedManifest.find(group.applied(), former.document())
                .filter(set -> new Workload(set).selector().equals(former.selector()))
                .isPresent();
        if (adoptsPods && former.replicas() > 0 && isAbsent(former.document()) && lacksPod(former)) {
            session.log.line("a pod is gone, so the former " + former.document() + " returns first");
            runner.apply(List.of(former.document()));
        }
    }

    /** Whether the former StatefulSet is back, so that the deletion must run again. */
    boolean mustRepeat(StepPosition deletion) {
        return runner.notApplied(List.of(before(deletion).document())).isEmpty();
    }

    /** Returns the StatefulSet as it was deleted. An earlier action may have scaled it. */
    private Workload before(StepPosition deletion) {
        Document set = AppliedManifest.asManifest(target(deletion));
        for (StepPosition earlier :
                group.positions().stream().filter(deletion::isPast).toList()) {
            Action action = group.action(earlier);
            if (action.kind() instanceof Write.Scale scale && PartialChanges.isAbout(action, set)) {
                set = new Document(
                        set.root().withAt(ScalarNode.integer(scale.replicas()), "spec", "replicas"),
                        "",
                        set.namespace());
            }
        }
        return new Workload(set);
    }

    private Document target(StepPosition deletion) {
        return Objects.requireNonNull(group.action(deletion).target());
    }

    private boolean isAbsent(Document set) {
        return session.kube.get(set.namespace(), WorkloadStatus.resource(set)).isEmpty();
    }

    private boolean lacksPod(Workload set) {
        String[] pods = set.pods().stream().map("pod/"::concat).toArray(String[]::new);
        return session.kube.get(set.namespace(), pods).stream()
                        .filter(pod -> !SetPods.isTerminating(pod))
                        .count()
                < pods.length;
    }
}
