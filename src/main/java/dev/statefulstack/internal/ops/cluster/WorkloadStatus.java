package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.plan.RolloutHold;
import java.util.List;
import java.util.Locale;

/** Reads the status of a StatefulSet, Deployment, DaemonSet or Job that the API server has printed. */
public record WorkloadStatus(Document live) {
    private static final List<String> KINDS = List.of("StatefulSet", "Deployment", "DaemonSet", "Job");

    /** Whether the object has such a status. Custom resources may reuse the names of the kinds. */
    public static boolean exists(Document document) {
        return KINDS.contains(document.kind())
                && Nodes.text(document.root(), "apiVersion").matches("(apps|batch)/.*");
    }

    /** Whether it is a Job that Kubernetes deletes when it has finished. */
    public static boolean hasTtl(Document document) {
        return document.kind().equals("Job") && Nodes.find(document.root(), "spec", "ttlSecondsAfterFinished") != null;
    }

    /** {@code statefulset/kafka}. */
    public static String resource(Document document) {
        return document.kind().toLowerCase(Locale.ROOT) + "/" + document.name();
    }

    public int desired() {
        return is("DaemonSet") ? status("desiredNumberScheduled") : Nodes.integer(live.root(), 1, "spec", "replicas");
    }

    public int ready() {
        return status(is("DaemonSet") ? "numberReady" : "readyReplicas");
    }

    private int updated() {
        return status(is("DaemonSet") ? "updatedNumberScheduled" : "updatedReplicas");
    }

    /** Whether all pods are ready, whatever their revision. */
    public boolean isHealthy() {
        return live.isObserved() && ready() >= desired();
    }

    /** Whether Kubernetes has nothing more to do. */
    public boolean isComplete() {
        if (is("Job")) {
            return live.hasCondition("Complete") || live.hasCondition("Suspended");
        }
        return isHealthy() && surplus() == 0 && updated() >= desired() - heldBack();
    }

    public boolean hasFailed() {
        return is("Job") && live.hasCondition("Failed");
    }

    /** Returns why a Job has failed, as its controller says. */
    public String failure() {
        return Nodes.maps(live.root(), "status", "conditions").stream()
                .filter(each -> Nodes.text(each, "type").equals("Failed"))
                .map(each -> Nodes.text(each, "message"))
                .findFirst()
                .orElse("");
    }

    /** The pods that a rollout has yet to update; 0 if there is no rollout. */
    int outdated() {
        return updated() < status("replicas") ? Math.max(0, desired() - updated()) : 0;
    }

    /** The pods that a scale-down has yet to remove. */
    public int surplus() {
        return Math.max(0, status("replicas") - desired());
    }

    /** The pods that the user keeps the controller from updating. */
    public int heldBack() {
        if (RolloutHold.isOn(live)) {
            return 0;
        }
        boolean isManual =
                Nodes.text(live.root(), "spec", "updateStrategy", "type").equals("OnDelete")
                        || Nodes.text(live.root(), "spec", "paused").equals("true");
        return isManual
                ? desired()
                : Nodes.integer(live.root(), 0, "spec", "updateStrategy", "rollingUpdate", "partition");
    }

    private boolean is(String kind) {
        return live.kind().equals(kind);
    }

    private int status(String field) {
        return Nodes.integer(live.root(), 0, "status", field);
    }

    /** {@code statefulset/kafka: 2/3 ready, 1/3 updated}. */
    @Override
    public String toString() {
        if (is("Job")) {
            return resource(live) + ": " + (hasFailed() ? "failed" : isComplete() ? "complete" : "running");
        }
        return resource(live) + ": " + ready() + "/" + desired() + " ready"
                + (outdated() > 0 ? ", " + updated() + "/" + desired() + " updated" : "")
                + (surplus() > 0 ? ", " + surplus() + " to be removed" : "");
    }

    public boolean isObserved() {
        return live.isObserved();
    }
}
