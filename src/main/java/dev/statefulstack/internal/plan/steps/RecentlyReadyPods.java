package dev.statefulstack.internal.plan.steps;

import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Selection;
import dev.statefulstack.internal.plan.action.Wait;
import java.util.List;

/**
 * Pods that are ready, but not yet for {@code minReadySeconds}. From Kubernetes 1.37 on, an update of a {@code Parallel}
 * StatefulSet replaces them all at once. Source: pkg/controller/statefulset/stateful_set_control.go
 * updateStatefulSetAfterInvariantEstablished.
 */
public final class RecentlyReadyPods {
    private RecentlyReadyPods() {}

    /**
     * Adds a wait before the rollout if there are such pods. It does so for every Kubernetes version, because the version is
     * rarely known and waiting is harmless.
     *
     * @param stored the StatefulSet with its status
     */
    public static Verdict waitFor(Verdict rollout, Document stored) {
        Workload set = new Workload(stored);
        int ready = Nodes.integer(stored.root(), 0, "status", "readyReplicas");
        int available = Nodes.integer(stored.root(), 0, "status", "availableReplicas");
        int seconds = Nodes.integer(stored.root(), 0, "spec", "minReadySeconds");
        int unavailable = set.replicas() - available;
        if (!set.isParallel() || seconds == 0 || ready <= available || unavailable < 2) {
            return rollout;
        }
        Action wait = new Action(new Wait.Available(Selection.of(stored), ready, seconds + 600L), stored);
        Fix fix = rollout.remedy()
                .before(
                        "await-available:" + stored.name(),
                        "Wait until the ready pods of " + stored + " have been ready for " + seconds + " s.",
                        // kubectl waits for an exact number, and the other pods may or may not become ready.
                        ready == set.replicas() ? List.of(wait) : List.of());
        String what = rollout.what() + "\nbut wait first: " + unavailable
                + " pods are not available yet, and Kubernetes 1.37 and newer replaces all of those at once";
        return new Verdict(rollout.effect(), rollout.rule(), rollout.spot(), what, fix, rollout.pods());
    }
}
