package dev.statefulstack.internal.plan;

import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServerContainer;
import dev.statefulstack.internal.manifest.StoppedWorkloads;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.diff.Comparison;
import dev.statefulstack.internal.plan.diff.Difference;
import java.util.ArrayList;
import java.util.List;

/** A StatefulSet in both versions. */
public record StatefulSetPair(Pair pair, Workload before, Workload after) {
    /** The pods that scaling down deletes, the highest ordinal first. */
    public List<String> removedPods() {
        return without(before, after);
    }

    /** The pods that scaling up creates, the lowest ordinal first. */
    public List<String> addedPods() {
        return without(after, before).reversed();
    }

    /** Returns the old version's members, also if they are stopped. */
    public List<String> membersBefore() {
        return started(before, after).pods();
    }

    /** Returns the new version as it runs, also if it is stopped. */
    public Workload startedAfter() {
        return started(after, before);
    }

    /** Returns the members of both versions. Only they have volumes that a change of the templates does not reach. */
    public List<String> keptMembers() {
        List<String> kept = new ArrayList<>(membersBefore());
        kept.retainAll(startedAfter().pods());
        return kept;
    }

    /** One that was scaled to zero by hand has the members of the other version. */
    private static Workload started(Workload set, Workload other) {
        Workload started = new Workload(StoppedWorkloads.started(set.document()));
        return started.replicas() > 0 ? started : new Workload(StoppedWorkloads.started(other.document()));
    }

    /** Whether it is scaled to zero, which removes no member. */
    public boolean stops() {
        return before.replicas() > 0 && after.replicas() == 0;
    }

    /** Whether it is scaled up from zero, which adds no member. */
    public boolean starts() {
        return before.replicas() == 0 && after.replicas() > 0;
    }

    /** Whether the members move between their former and their secure ports. Whether they can, {@code SecurePhaseChange} decides. */
    public boolean switchesPorts() {
        return before.document().secureState().hasSwitched()
                != after.document().secureState().hasSwitched();
    }

    /**
     * Returns whether either version is in a phase of {@code secure}. {@code SecurePhaseChange} then says when clients must switch, so
     * a system's rules do not.
     */
    public boolean involvesPhase() {
        return before.isInPhase() || leadsToPhase();
    }

    /** Returns whether the new version is in a phase of {@code secure}. */
    public boolean leadsToPhase() {
        return after.isInPhase();
    }

    /** Returns the fields of the spec that differ, apart from the containers' images. */
    public List<String> changesBesidesImages() {
        return Comparison.of(before.document(), after.document()).found().stream()
                .filter(difference -> difference.startsWith("spec")
                        && !difference.path(0).endsWith("].image")
                        && !isOtherMemory(difference))
                .map(OptionNames::of)
                .distinct()
                .toList();
    }

    private static boolean isOtherMemory(Difference difference) {
        return difference.path(0).matches(".*]\\.resources\\.(requests|limits)\\.memory");
    }

    /** How many of the old members are left. */
    public int keptPods() {
        return before.replicas() - removedPods().size();
    }

    /** Whether Helm created the StatefulSet, and no longer manages it in the new version. */
    public boolean leavesHelm() {
        // In a generated chart, Helm overwrites the StatefulSet's label, but not that of its pods.
        return isOfHelm(before.document())
                && !Labels.MANAGER.equals(before.podLabels().get(Labels.MANAGED_BY))
                && !isOfHelm(after.document());
    }

    public static boolean isOfHelm(Document document) {
        return Nodes.text(document.root(), "metadata", "labels", Labels.MANAGED_BY)
                .equals("Helm");
    }

    /** Whether the new StatefulSet was generated to reuse the old one's volumes, with their directories and owner. */
    public boolean isTakenOver() {
        return leavesHelm()
                && Nodes.find(after.document().root(), "metadata", "annotations", Labels.TAKES_OVER) != null;
    }

    /**
     * Whether the adopting stack adds a label to the selector, to keep the chart's pods out of its StatefulSet and Services.
     * Those pods cannot run alongside the stack's members, so they stop first.
     */
    public boolean isTakenOverAfterStop() {
        return isTakenOver()
                && after.selector().keySet().stream()
                        .anyMatch(key -> key.startsWith(Labels.PREFIX)
                                && !before.podLabels().containsKey(key));
    }

    /** Whether Kubernetes deletes the volumes of the members that scaling down removes. */
    public boolean isClaimDeleted() {
        return after.losesVolumesWhenScaled();
    }

    /** The position of a server's environment variable, or where it would be. */
    public Spot variable(String container, String name, ServerContainer old, ServerContainer now) {
        return pair.partOf(container, "env[" + name + "]", old.placeOf(name), now.placeOf(name));
    }

    /** The position of a server's image. */
    public Spot image(String container, ServerContainer old, ServerContainer now) {
        return pair.partOf(
                container,
                "image",
                old.container().get("image"),
                now.container().get("image"));
    }

    private static List<String> without(Workload set, Workload other) {
        List<String> pods = new ArrayList<>(set.pods());
        pods.removeAll(other.pods());
        return pods;
    }

    /** Whether the stack takes a step towards {@code secure()}, or back. */
    public boolean changesSecurity() {
        return before.document().secureState() != after.document().secureState();
    }
}
