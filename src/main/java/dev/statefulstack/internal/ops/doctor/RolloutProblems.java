package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.doctor.DiagnosedProblem.Kind;
import dev.statefulstack.internal.plan.RolloutHold;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Pods that the StatefulSet controller does not create or update. */
final class RolloutProblems {
    private static final String FORCED_ROLLBACK_URL =
            "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#forced-rollback";

    /** The minutes in which a server normally becomes ready, unless it waits for its peers. */
    private static final int USUAL_START = 10;

    /** Kubernetes reports this for every new PVC until its volume is provisioned. */
    private static final Pattern NEW_VOLUME =
            Pattern.compile("(?i)waiting for a volume to be created|unbound immediate PersistentVolumeClaims");

    private static final Pattern REFUSED_POD = Pattern.compile("Pod (\\S+) in StatefulSet");
    private static final Pattern DELETED_CLAIM = Pattern.compile("pvc (\\S+) is being deleted");

    private RolloutProblems() {}

    static List<DiagnosedProblem> of(DiagnosedSet members, Evidence evidence) {
        List<DiagnosedProblem> reasons = new ArrayList<>();
        missing(members, reasons);
        if (members.live().isReadable("Pod")) {
            String wanted = members.field("status", "updateRevision");
            List<LivePod> old = members.pods().stream()
                    .filter(pod -> !wanted.isEmpty() && !pod.revision().equals(wanted))
                    .toList();
            if (!old.isEmpty()) {
                outdated(members, evidence, old, reasons);
            }
        }
        return reasons;
    }

    /** The StatefulSet's events say why a pod cannot be created. */
    private static void missing(DiagnosedSet members, List<DiagnosedProblem> reasons) {
        boolean seesPods = members.live().isReadable("Pod");
        long missing = (long) members.set().replicas()
                - (seesPods
                        ? members.pods().size()
                        : Nodes.integer(members.set().document().root(), 0, "status", "replicas"));
        String said = createFailure(members);
        boolean waits = said.isEmpty()
                && !isParallel(members)
                && members.pods().stream().anyMatch(pod -> !pod.isReady());
        if (missing > 0 && !waits && (seesPods || !said.isEmpty())) {
            reasons.add(members.problem(
                    said.isEmpty() ? Kind.NOT_READY : Kind.CAUSE,
                    missing + " of " + Counts.of(members.set().replicas(), "pod") + (missing == 1 ? " is" : " are")
                            + " missing" + (said.isEmpty() ? "" : ": " + said),
                    held(members, said).orElseGet(() -> StartFailures.why(said)),
                    "describe",
                    "statefulset",
                    members.set().name()));
        }
    }

    /** Explains a PVC that is terminating because {@code replace} holds its member back. */
    private static Optional<String> held(DiagnosedSet members, String said) {
        Matcher deleted = DELETED_CLAIM.matcher(said);
        Document claim = deleted.find()
                ? members.live().find("PersistentVolumeClaim", members.set().namespace(), deleted.group(1))
                : null;
        if (claim == null || !Nodes.contains(claim.root(), Labels.HOLD)) {
            return Optional.empty();
        }
        return members.set().pods().stream()
                .filter(pod -> members.set().claimsOf(pod).contains(claim.name()))
                .map(pod -> "a replacement holds the empty member back. If it was interrupted, continue it with "
                        + members.replacement(pod))
                .findFirst();
    }

    /** Why the controller could not create a pod; empty if that pod exists by now, or the PVC that it waited for is gone. */
    private static String createFailure(DiagnosedSet members) {
        LiveObjects live = members.live();
        String namespace = members.set().namespace();
        String said = live.eventMessage(members.set().document(), "FailedCreate|FailedUpdate");
        Matcher pod = REFUSED_POD.matcher(said);
        if (pod.find() && live.find("Pod", namespace, pod.group(1)) != null) {
            return "";
        }
        Matcher deleted = DELETED_CLAIM.matcher(said);
        if (deleted.find() && live.isReadable("PersistentVolumeClaim")) {
            Document claim = live.find("PersistentVolumeClaim", namespace, deleted.group(1));
            return claim == null
                            || Nodes.text(claim.root(), "metadata", "deletionTimestamp")
                                    .isEmpty()
                    ? ""
                    : said;
        }
        return said;
    }

    /**
     * Adds to the reason that this pod blocks the creation of later pods. A pod that has just started may still become
     * ready without them.
     */
    static DiagnosedProblem withBlockedPods(DiagnosedSet members, LivePod pod, DiagnosedProblem reason) {
        int missing = members.set().replicas() - members.pods().size();
        long since = pod.notReadySince();
        long failed = members.live().lastEventSecond(pod.document(), "Unhealthy") / 60;
        if (reason.kind() != Kind.NOT_READY
                || missing == 0
                || isParallel(members)
                || !pod.isRunning()
                || pod.secondsToStart() > 0
                || since == 0
                || failed < since + USUAL_START) {
            return reason;
        }
        return DiagnosedSet.problem(
                Kind.NOT_READY,
                pod,
                reason.what(),
                "the StatefulSet creates the other " + (missing == 1 ? "pod" : missing + " pods")
                        + " only when this one is ready, but this one may be waiting for "
                        + (missing == 1 ? "it" : "them")
                        + ". Set podManagementPolicy: Parallel in"
                        + " the manifest, delete the StatefulSet without its pods, and apply it again",
                "delete",
                "statefulset",
                members.set().name(),
                "--cascade=orphan");
    }

    private static void outdated(
            DiagnosedSet members, Evidence evidence, List<LivePod> old, List<DiagnosedProblem> reasons) {
        List<LivePod> waiting =
                members.pods().stream().filter(pod -> !pod.isReady()).toList();
        String outdated = old.size() + " of " + Counts.of(members.set().replicas(), "pod")
                + (old.size() == 1 ? " runs" : " run") + " an old revision";
        if (RolloutHold.isOn(members.set().document())) {
            reasons.add(members.problem(
                    Kind.CONSEQUENCE,
                    "the rollout is held: " + outdated,
                    "a pod that is deleted meanwhile gets the new template; " + RolloutHold.FIX,
                    "get",
                    "pods",
                    members.set().selectorOption(),
                    "--label-columns=controller-revision-hash"));
        } else if (members.field("spec", "updateStrategy", "type").equals("OnDelete")) {
            reasons.add(members.problem(
                    Kind.UNRELATED,
                    outdated,
                    "with the update strategy OnDelete, a pod is updated only when you delete it",
                    "delete",
                    "pod",
                    old.getLast().name()));
        } else if (waiting.isEmpty()) {
            String partition = members.field("spec", "updateStrategy", "rollingUpdate", "partition");
            if (!partition.isEmpty() && !partition.equals("0")) {
                reasons.add(members.problem(
                        Kind.UNRELATED,
                        outdated,
                        "the update strategy has the partition " + partition
                                + ", and pods with a lower ordinal are not updated",
                        "get",
                        "statefulset",
                        members.set().name(),
                        "-o",
                        "yaml"));
            }
        } else if (new HashSet<>(old).containsAll(waiting)
                && waiting.stream().noneMatch(LivePod::isBeingDeleted)
                && !isParallel(members)) {
            // With Parallel, the controller replaces them.
            for (LivePod pod : waiting) {
                reasons.add(DiagnosedSet.problem(
                        Kind.CAUSE,
                        pod,
                        "it runs an old revision, and is updated only after it becomes ready",
                        "Kubernetes waits until all pods are ready before it updates one: " + FORCED_ROLLBACK_URL,
                        "delete",
                        "pod",
                        pod.name()));
            }
        } else {
            boolean isStuck = waiting.stream()
                    .map(pod -> new PodProblems(members, evidence, pod).first())
                    .anyMatch(reason -> reason != null
                            && reason.kind().compareTo(Kind.NOT_READY) < 0
                            && !NEW_VOLUME.matcher(reason.what()).find());
            reasons.add(members.problem(
                    Kind.CONSEQUENCE,
                    "the rolling update " + (isStuck ? "is stuck: " : "is waiting: ") + outdated,
                    "Kubernetes waits until each pod is ready before it updates the next",
                    "rollout",
                    "status",
                    "statefulset/" + members.set().name()));
        }
    }

    private static boolean isParallel(DiagnosedSet members) {
        return members.field("spec", "podManagementPolicy").equals("Parallel");
    }
}
