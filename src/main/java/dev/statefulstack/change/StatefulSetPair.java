package dev.statefulstack.change;

import dev.statefulstack.manifest.Document;
import dev.statefulstack.manifest.Nodes;
import dev.statefulstack.manifest.ServerBase;
import dev.statefulstack.manifest.Workload;
import dev.statefulstack.plan.Labels;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A StatefulSet in both versions. */
public record StatefulSetPair(Pair pair, Workload before, Workload after) {
    /** The pods that scaling down deletes, the highest ordinal first. */
    public List<String> removedPods() {
        return without(before, after);
    }

    /** The pods that scaling up creates, the lowest ordinal first. */
    public List<String> addedPods() {
        List<String> added = without(after, before);
        Collections.reverse(added);
        return added;
    }

    /** How many of the old members are left. */
    public int keptPods() {
        return before.replicas() - removedPods().size();
    }

    /** Whether Helm made the set, and somebody else goes on with it. */
    boolean leavesHelm() {
        return isOfHelm(before.document()) && !isOfHelm(after.document());
    }

    static boolean isOfHelm(Document document) {
        return Nodes.text(document.root(), "metadata", "labels", Labels.MANAGED_BY)
                .equals("Helm");
    }

    /** Whether the new set was made for the volumes of the old one, with their directories and owner. */
    boolean isTakenOver() {
        return leavesHelm()
                && Nodes.find(after.document().root(), "metadata", "annotations", Labels.TAKES_OVER) != null;
    }

    /**
     * Whether the stack that takes over has a label of its own in the selector, to keep the chart's pods out of its set and its
     * Services: they cannot work beside its members, and stop first.
     */
    boolean isTakenOverAfterStop() {
        return isTakenOver()
                && after.selector().keySet().stream()
                        .anyMatch(key -> key.startsWith(Labels.OWN)
                                && !before.podLabels().containsKey(key));
    }

    /** Whether Kubernetes deletes the volumes of the members that scaling down removes. */
    boolean isClaimDeleted() {
        return after.losesVolumesWhenScaled();
    }

    /** A variable of a server that the set runs, or where it would stand. */
    public Spot variable(String container, String name, ServerBase old, ServerBase now) {
        return pair.partOf(container, "env[" + name + "]", old.placeOf(name), now.placeOf(name));
    }

    /** The image of a server that the set runs. */
    public Spot image(String container, ServerBase old, ServerBase now) {
        return pair.partOf(
                container,
                "image",
                old.container().get("image"),
                now.container().get("image"));
    }

    private static List<String> without(Workload set, Workload other) {
        List<String> pods = new ArrayList<>(Kubectl.pods(set));
        pods.removeAll(Kubectl.pods(other));
        return pods;
    }
}
