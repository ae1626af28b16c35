package dev.statefulstack.internal.plan.steps;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.WaitingReasons;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.ClusterState;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Rollout;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.ResourceType;
import dev.statefulstack.internal.plan.action.Selection;
import dev.statefulstack.internal.plan.action.Write.Deletion.Flag;
import dev.statefulstack.internal.plan.checks.ConfigUsers;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Pods of a bad revision that a revert does not replace.
 *
 * <p>With {@code OrderedReady}, the controller updates nothing while a pod is not ready. With {@code Parallel}, it replaces
 * such pods first from Kubernetes 1.37 on; before that it goes down from the highest ordinal, and stops at the first updated
 * pod that is not ready. Source: pkg/controller/statefulset/stateful_set_control.go of 1.29.6 and 1.37.3.
 */
public final class StuckPods {
    private static final String REVISION = "controller-revision-hash";

    private final Pair pair;
    private final Workload stored;
    private final boolean getsNewTemplate;

    /** Of the ordinals that a rollout replaces, the highest first. */
    private final List<Document> pods = new ArrayList<>();

    /**
     * @param stored the StatefulSet with its status
     * @param allPods by namespace and name
     */
    public StuckPods(Pair pair, Document stored, Map<String, Document> allPods) {
        this.pair = pair;
        this.stored = new Workload(stored);
        getsNewTemplate = ConfigUsers.rolls(pair);
        for (String name : Rollout.pods(this.stored, new Workload(pair.document()))) {
            Document pod = allPods.get(stored.namespace() + "/" + name);
            if (pod != null) {
                pods.add(pod);
            }
        }
    }

    /** Whether some of the StatefulSet's pods are not ready. */
    public static boolean mayExist(Document stored) {
        return stored.kind().equals("StatefulSet")
                && Nodes.integer(stored.root(), 0, "status", "readyReplicas")
                        < Nodes.integer(stored.root(), 0, "status", "replicas");
    }

    public void check(Verdicts verdicts) {
        Workload set = new Workload(pair.document());
        if (set.isOnDelete() || !stored.document().isObserved()) {
            return;
        }
        List<Document> stuck = pods.stream().filter(this::isStuck).toList();
        // Every Kubernetes version starts with the highest ordinal.
        boolean isNext =
                stored.isParallel() && getsNewTemplate && stuck.size() == 1 && pods.indexOf(stuck.getFirst()) == 0;
        if (stuck.isEmpty() || isNext) {
            return;
        }
        List<String> names = stuck.stream().map(Document::name).toList();
        List<Action> commands = new ArrayList<>(List.of(delete(stuck, names)));
        commands.addAll(Actions.rolled(set));
        verdicts.add(
                Effect.IGNORED,
                ClusterState.STUCK,
                pair.spot("spec", "template"),
                "not ready, and on a different revision than the manifests: " + String.join(", ", names),
                getsNewTemplate
                        ? Fix.steps().then(commands)
                        : Fix.steps()
                                .after(
                                        "delete-stuck-pods:" + pair.name(),
                                        "Delete the pods that block the rollout of " + pair.document()
                                                + ". Their PVCs stay.",
                                        commands));
    }

    private boolean isStuck(Document pod) {
        if (pod.isReady() || Nodes.find(pod.root(), "metadata", "deletionTimestamp") != null) {
            return false;
        }
        boolean isOfCurrent = Workload.revisionOf(pod).equals(status("currentRevision"));
        if (getsNewTemplate) {
            return !isOfCurrent || fails(pod);
        }
        if (isUpdated(pod)) {
            return false;
        }
        // A pod of the last complete revision may only be starting, and must not get a template that fails elsewhere.
        return !isOfCurrent || (fails(pod) && pods.stream().noneMatch(other -> isUpdated(other) && !other.isReady()));
    }

    private Action delete(List<Document> stuck, List<String> names) {
        Selection selected = Selection.named(ResourceType.POD, names);
        if (stored.isParallel() && getsNewTemplate) {
            // The controller may be faster: the revisions spare the pods that it has replaced by then.
            List<String> revisions =
                    stuck.stream().map(Workload::revisionOf).distinct().toList();
            selected = Selection.matching(
                    Documents.POD_NAME + " in (" + String.join(",", names) + ")," + REVISION + " in ("
                            + String.join(",", revisions) + ")",
                    ResourceType.POD);
        }
        // kubectl can miss the deletion of a pod that is recreated at once, and then waits forever.
        return Actions.delete(stored.document(), selected, Flag.NO_WAIT).forUnreadyPods();
    }

    private boolean isUpdated(Document pod) {
        return Workload.revisionOf(pod).equals(status("updateRevision"));
    }

    private String status(String field) {
        return Nodes.text(stored.document().root(), "status", field);
    }

    private static boolean fails(Document pod) {
        List<MapNode> containers = new ArrayList<>(Nodes.maps(pod.root(), "status", "containerStatuses"));
        containers.addAll(Nodes.maps(pod.root(), "status", "initContainerStatuses"));
        return pod.hasCondition("PodScheduled", "False")
                || containers.stream()
                        .anyMatch(each -> WaitingReasons.isFailure(Nodes.text(each, "state", "waiting", "reason"))
                                || Nodes.integer(each, 0, "state", "terminated", "exitCode") != 0);
    }
}
