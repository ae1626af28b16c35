package dev.statefulstack.internal.plan.steps;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Advice;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Preconditions;
import dev.statefulstack.internal.plan.checks.ScaleChange;
import java.util.HashSet;
import java.util.List;

/** The step that deletes the PVCs of removed members. Manifests show no data, so it names the members that must have it by then. */
public final class RemovedVolumes {
    private static final Advice DELETE =
            new Advice("", "Delete the PVCs of {pod} once their data is on {copy}, and everything works without them");

    private RemovedVolumes() {}

    /** Without commands, for a system whose data is moved manually: pasting the steps must not delete the only copy. */
    public static Fix manually(Fix fix, StatefulSetPair set) {
        return set.isClaimDeleted() || set.before().claimTemplates().isEmpty()
                ? fix
                : fix.after(key(set), title(set), List.of());
    }

    static String key(StatefulSetPair set) {
        return key(set.after());
    }

    private static String key(Workload set) {
        return "removed-volumes:" + set.name();
    }

    /** Deletes the PVCs of a StatefulSet that is removed, after earlier steps have moved its data to the kept pods. */
    public static Fix ofRemovedSet(Fix fix, Workload removed, List<String> kept) {
        List<Action> commands =
                removed.losesVolumesWhenDeleted() || kept.isEmpty() ? List.of() : deletions(removed, removed.pods());
        return commands.isEmpty() ? fix : fix.after(key(removed), title(removed.pods(), kept), commands);
    }

    static List<Action> deletions(Workload set, List<String> pods) {
        return pods.stream()
                .flatMap(pod -> set.claimsOf(pod).stream()
                        .map(claim -> Actions.deleteClaim(set, claim)
                                .requiring(List.of(Preconditions.stopped(set, List.of(pod))))))
                .toList();
    }

    static String title(StatefulSetPair set) {
        List<String> removed = set.removedPods();
        List<String> kept = set.before().pods();
        kept.removeAll(new HashSet<>(removed));
        return title(removed, kept);
    }

    private static String title(List<String> removed, List<String> kept) {
        return DELETE.print(ScaleChange.shown(removed), kept.isEmpty() ? null : ScaleChange.shown(kept)) + ".";
    }
}
