package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.doctor.DiagnosedProblem.Kind;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Why a pod is not ready, checked in the order of pod startup: node, volumes, images, containers, probes. */
final class PodProblems {
    private static final String MOUNTS = "FailedMount|FailedCreatePodSandBox|FailedMapVolume";

    /** Not all of them are warnings. Source: kubernetes/kubernetes pkg/controller/volume/events/event.go. */
    private static final String CLAIMS =
            "ProvisioningFailed|FailedBinding|ExternalProvisioning|ClaimLost|ClaimMisbound|VolumeMismatch";

    /**
     * The scheduler's message for nodes that cannot attach the volume, in older and newer versions. Source:
     * kubernetes/kubernetes pkg/scheduler/framework/plugins/volumebinding/binder.go.
     */
    private static final Pattern NODE_AFFINITY_CONFLICT =
            Pattern.compile("volume node affinity conflict|PersistentVolume's node affinity");

    /** The kubelet's message for a local volume, and the gRPC code of a CSI driver. */
    private static final Pattern DISK_GONE = Pattern.compile("does not exist|code = NotFound");

    private static final String EVICTIONS = "Evicted|Preempted";

    /** 128 plus the number of SIGILL. */
    private static final String ILLEGAL_INSTRUCTION = "132";

    /** In seconds. */
    private static final int HOUR = 3600;

    private final LiveObjects live;
    private final LivePod pod;
    private final @Nullable DiagnosedSet members;
    private final @Nullable Evidence evidence;

    /** For a pod outside any StatefulSet; its logs are not read. */
    PodProblems(LiveObjects live, LivePod pod) {
        this.live = live;
        this.pod = pod;
        members = null;
        evidence = null;
    }

    PodProblems(DiagnosedSet members, Evidence evidence, LivePod pod) {
        live = members.live();
        this.pod = pod;
        this.members = members;
        this.evidence = evidence;
    }

    static List<DiagnosedProblem> of(DiagnosedSet members, Evidence evidence) {
        List<DiagnosedProblem> reasons = new ArrayList<>();
        for (LivePod pod : members.pods()) {
            PodProblems its = new PodProblems(members, evidence, pod);
            DiagnosedProblem first = its.first();
            DiagnosedProblem evicted = its.evicted();
            if (first != null) {
                reasons.add(RolloutProblems.withBlockedPods(members, pod, first));
            }
            if (evicted != null) {
                reasons.add(evicted);
            }
        }
        return reasons;
    }

    /** The first reason; null for a pod that is ready and stays so. */
    @Nullable
    DiagnosedProblem first() {
        if (pod.isReady()) {
            return live.isReadable("Event") ? containers() : null;
        }
        // A terminating pod is briefly Failed, because its server exits with the signal's number.
        if (pod.status("phase").equals("Failed") && !pod.isBeingDeleted()) {
            return describe("it has failed: " + pod.status("reason") + " " + pod.status("message"));
        }
        if (live.hasLostNode(pod)) {
            return problem(
                    Kind.CAUSE,
                    "its node " + pod.spec("nodeName") + " is unreachable",
                    "Kubernetes does not replace the pod until the node recovers or is tainted as out of service. Power the node off"
                            + " before you taint it: two nodes that write to one volume corrupt it. Remove the taint when the node returns",
                    "taint",
                    "node",
                    pod.spec("nodeName"),
                    "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute");
        }
        if (pod.isBeingDeleted()) {
            return problem(Kind.NOT_READY, "it is terminating", "", "get", "pod", pod.name(), "-o", "wide");
        }
        DiagnosedProblem claim = claim();
        if (claim != null) {
            return claim;
        }
        MapNode scheduled = pod.condition("PodScheduled");
        if (Nodes.text(scheduled, "status").equals("False")) {
            return scheduling(Nodes.text(scheduled, "message"));
        }
        String mounts = pod.isSandboxReady() ? "" : mountFailure();
        if (mounts.contains("Multi-Attach")) {
            String what = "its containers cannot be created: " + mounts;
            DiagnosedProblem holder = volumeHolder(what);
            return holder == null
                    ? problem(Kind.CAUSE, what, StartFailures.why(mounts), "get", "volumeattachments")
                    : holder;
        }
        if (!volume().isEmpty()
                && mounts.contains(volume())
                && DISK_GONE.matcher(mounts).find()
                && !ifLost("").isEmpty()) {
            return problem(
                    Kind.CAUSE, "its containers cannot be created: " + mounts, ifLost(""), "describe", "pv", volume());
        }
        if (!mounts.isEmpty()) {
            return describe("its containers cannot be created: " + mounts);
        }
        DiagnosedProblem container = containers();
        return container == null ? notReady() : container;
    }

    /** Prefers the attach error: while a volume is not attached, the kubelet only reports a timeout. */
    private String mountFailure() {
        String attach = live.eventMessage(pod.document(), "FailedAttachVolume");
        long attached = live.lastEventSecond(pod.document(), "SuccessfulAttachVolume");
        boolean isOver = attached > 0 && attached >= live.lastEventSecond(pod.document(), "FailedAttachVolume");
        return attach.isEmpty() || isOver ? live.eventMessage(pod.document(), MOUNTS) : attach;
    }

    /** @param message the scheduler's summary of why each node was rejected */
    private DiagnosedProblem scheduling(String message) {
        String what = "it cannot be scheduled: " + message;
        DiagnosedProblem holder = message.contains("ReadWriteOncePod") ? volumeHolder(what) : null;
        if (holder != null) {
            return holder;
        }
        String volume = NODE_AFFINITY_CONFLICT.matcher(message).find() ? volume() : "";
        return volume.isEmpty()
                ? describe(what)
                : problem(
                        Kind.CAUSE,
                        what,
                        "its volume is bound to one zone or node, and no node there can run the pod. Add a node there,"
                                + " or uncordon one. A StorageClass with volumeBindingMode: WaitForFirstConsumer provisions new"
                                + " volumes where their pods can run" + ifLost(". "),
                        "describe",
                        "pv",
                        volume);
    }

    /** Returns a sentence for a member whose peers are ready; otherwise an empty string. */
    private String ifLost(String separator) {
        if (members == null
                || members.pods().stream().filter(LivePod::isReady).count()
                        < Math.max(1, members.set().replicas() - 1)) {
            return "";
        }
        String command = members.replacement(pod.name());
        if (command.isEmpty()) {
            return members.whyNoReplacement(separator);
        }
        return separator + "If the disk is lost for good, " + command
                + " checks that the other members have its data, and rebuilds it" + members.beforeReplacement();
    }

    /** The first PersistentVolume bound to its PVCs; empty if none is known. */
    private String volume() {
        for (String name : pod.claims()) {
            Document claim = live.find("PersistentVolumeClaim", pod.document().namespace(), name);
            String volume = claim == null ? "" : Nodes.text(claim.root(), "spec", "volumeName");
            if (!volume.isEmpty()) {
                return volume;
            }
        }
        return "";
    }

    /** Another pod that holds one of this pod's volumes, and how to stop it; null if none is visible. */
    private @Nullable DiagnosedProblem volumeHolder(String what) {
        LivePod other = live.sharingClaim(pod);
        if (other == null) {
            return null;
        }
        String deployment = other.deployment();
        String why = "the pod " + other.name() + (deployment.isEmpty() ? "" : " of the Deployment " + deployment)
                + " uses the same volume, which can be attached to only one node at a time. Stop that pod if it is not needed";
        return deployment.isEmpty()
                ? problem(Kind.CAUSE, what, why, "delete", "pod", other.name())
                : problem(Kind.CAUSE, what, why, "scale", "deployment/" + deployment, "--replicas=0");
    }

    /** The StatefulSet has recreated the pod, so only the event shows the eviction. */
    private @Nullable DiagnosedProblem evicted() {
        String said = live.eventMessageByName(pod.document(), EVICTIONS);
        return said.isEmpty()
                ? null
                : problem(
                        pod.isReady() || !live.isCurrent(pod, EVICTIONS) ? Kind.UNRELATED : Kind.CAUSE,
                        "it was evicted: " + said,
                        "",
                        "get",
                        "events",
                        "--field-selector",
                        "involvedObject.name=" + pod.name());
    }

    /** A missing or lost PVC, or a pending one with a problem event. Without an event, that may just wait for its first consumer. */
    private @Nullable DiagnosedProblem claim() {
        for (String name : pod.claims()) {
            // The template's name, so that the lines of all pods merge.
            String claimed = "its PVC " + name.replace("-" + pod.name(), "");
            Document claim = live.find("PersistentVolumeClaim", pod.document().namespace(), name);
            if (claim == null) {
                if (live.isReadable("PersistentVolumeClaim")) {
                    return problem(Kind.CAUSE, claimed + " does not exist", "", "get", "pvc");
                }
                continue;
            }
            String said = live.eventMessage(claim, CLAIMS);
            String phase = Nodes.text(claim.root(), "status", "phase");
            // The event comes once, when the phase changes, and then expires (updateClaimStatusWithEvent in
            // pv_controller.go).
            boolean isLost = phase.equals("Lost");
            if (isLost || (!said.isEmpty() && !phase.equals("Bound"))) {
                return problem(
                        Kind.CAUSE,
                        claimed + " is not bound: " + (said.isEmpty() ? "it has lost its PersistentVolume" : said),
                        "a pod starts only when all its PVCs are bound to volumes" + (isLost ? ifLost(". ") : ""),
                        "describe",
                        "pvc",
                        name);
            }
        }
        return null;
    }

    private @Nullable DiagnosedProblem containers() {
        for (MapNode container : pod.containers()) {
            DiagnosedProblem reason = container(container);
            if (reason != null) {
                return reason;
            }
        }
        return null;
    }

    /** What blocks the start now takes precedence over an earlier exit. */
    private @Nullable DiagnosedProblem container(MapNode container) {
        String name = Nodes.text(container, "name");
        String waits = Nodes.text(container, "state", "waiting", "reason");
        return switch (waits) {
            case "", "CrashLoopBackOff" -> exited(container, name, waits);
            case "PodInitializing", "ContainerCreating" -> null;
            default ->
                describe("the container " + name + " cannot start: " + waits + ": "
                        + Nodes.text(container, "state", "waiting", "message"));
        };
    }

    private @Nullable DiagnosedProblem exited(MapNode container, String name, String waits) {
        String state = Nodes.find(container, "state", "terminated") == null ? "lastState" : "state";
        String ended = Nodes.text(container, state, "terminated", "reason");
        DiagnosedProblem killed = pod.isReady() ? null : probes().killed(container);
        if (killed != null) {
            return killed;
        }
        String message = evidence == null
                ? Nodes.text(LivePod.lastExit(container), "message")
                : evidence.beforeExit(pod, container);
        ExitMessages.Known known = ExitMessages.known(message, applicable(live.fatalMessages()));
        // A running one may have exited once, and some servers exit with 0 after a fatal error.
        boolean isOnce = Nodes.find(container, "state", "running") != null
                && live.isReadable("Event")
                && live.eventMessage(pod.document(), "BackOff").isEmpty();
        if (waits.isEmpty()
                && (!live.isLastExitCurrent(pod, container)
                        || isOnce
                        || (ended.equals("Completed") && known == null))) {
            return logged(name);
        }
        String words = known == null ? ExitMessages.of(message) : known.line();
        String what = "the container " + name + " keeps exiting: " + ended + ", exit code "
                + Nodes.text(container, state, "terminated", "exitCode") + ", "
                + Counts.of(Nodes.integer(container, 0, "restartCount"), "restart")
                + (words.isEmpty() ? "" : "; its log says: " + words);
        if (known != null) {
            return problem(Kind.KNOWN_ERROR, what, advice(known.message()), next(known.message(), name, log(name)));
        }
        if (Nodes.text(container, state, "terminated", "exitCode").equals(ILLEGAL_INSTRUCTION)) {
            return problem(
                    Kind.CAUSE,
                    what,
                    "the CPU of " + pod.spec("nodeName")
                            + " lacks an instruction that the program needs. Select other"
                            + " nodes with nodeSelector, give a virtual machine the CPU type \"host\", or use an image for older"
                            + " CPUs",
                    log(name));
        }
        boolean lacksMemory = ended.equals("OOMKilled");
        return problem(
                lacksMemory ? Kind.CAUSE : Kind.CRASHING,
                what,
                lacksMemory
                        ? "it needs more memory than its limit allows"
                                + (members != null && members.set().document().isGenerated()
                                        ? ". Raise it with .memory(size), or with .helperResources(name, cpu, memory) for a helper"
                                        : "")
                        : hasNewVolume()
                                ? "its volume is newer than its peers' volumes: it started without data, and its peers may still"
                                        + " have the old member registered"
                                : "",
                log(name));
    }

    /** A fatal message of a server that is restarted inside its container, or hangs after it. */
    private @Nullable DiagnosedProblem logged(String container) {
        if (members == null || evidence == null || pod.isReady()) {
            return null;
        }
        List<FatalMessage> own = new ArrayList<>();
        members.systems().forEach(system -> own.addAll(system.fatalMessages()));
        own.addAll(CommonFatalMessages.ALWAYS_FATAL);
        ExitMessages.Known known = ExitMessages.knownWhileRunning(evidence.running(pod, container), applicable(own));
        return known == null
                ? null
                : problem(
                        Kind.KNOWN_ERROR,
                        "it is running but not ready; its log says: " + known.line(),
                        advice(known.message()),
                        next(known.message(), container, "logs", pod.name(), "-c", container, "--tail=50"));
    }

    private List<FatalMessage> applicable(List<FatalMessage> all) {
        DiagnosedSet of = members;
        return of == null
                ? List.of()
                : all.stream()
                        .filter(ending -> ending.condition().test(of.set()))
                        .toList();
    }

    private String advice(FatalMessage ending) {
        return evidence == null ? ending.advice().text() : evidence.copies().print(ending.advice(), pod);
    }

    /** Whether its PVCs were created at least an hour after those of all other members. */
    private boolean hasNewVolume() {
        long own = live.oldestClaimCreated(pod);
        List<LivePod> siblings = live.siblings(pod);
        return own > 0
                && siblings.size() > 1
                && siblings.stream()
                        .filter(each -> !each.name().equals(pod.name()))
                        .mapToLong(live::oldestClaimCreated)
                        .allMatch(second -> second > 0 && own - second >= HOUR);
    }

    private String[] log(String container) {
        return new String[] {"logs", pod.name(), "-c", container, "--previous", "--tail=50"};
    }

    /** The command to run on a ready peer, if the fix starts with one; otherwise the log command. */
    private String[] next(FatalMessage ending, String container, String... log) {
        LivePod other = ending.diagnosticCommand().isEmpty() ? null : live.readySibling(pod);
        if (other == null) {
            return log;
        }
        List<String> next = new ArrayList<>(List.of("exec", other.name(), "-c", container, "--"));
        next.addAll(ending.diagnosticCommand());
        return next.toArray(String[]::new);
    }

    private DiagnosedProblem notReady() {
        for (MapNode container : Nodes.maps(pod.document().root(), "status", "initContainerStatuses")) {
            boolean isSidecar = Nodes.text(container, "started").equals("true");
            if (Nodes.find(container, "state", "running") != null && !isSidecar) {
                String name = Nodes.text(container, "name");
                return problem(
                        Kind.NOT_READY,
                        "its init container " + name + " has not completed" + gate(),
                        "",
                        "logs",
                        pod.name(),
                        "-c",
                        name,
                        "--tail=50");
            }
        }
        if (!pod.isRunning()) {
            return problem(Kind.NOT_READY, "it is starting", "", "describe", "pod", pod.name());
        }
        long seconds = pod.secondsToStart();
        return problem(
                Kind.NOT_READY,
                (seconds > 0
                                ? "it is starting, and may take " + ProbeProblems.time(seconds)
                                : "it is running but not ready")
                        + (gate().isEmpty() ? probes().failure() : gate()),
                members != null && gate().isEmpty() ? probes().catchUp(members.set()) : "",
                "logs",
                pod.name(),
                "--all-containers",
                "--tail=50");
    }

    private String gate() {
        GateLine gate = evidence == null ? null : evidence.gate(pod.name());
        return gate == null ? "" : ": " + gate.text();
    }

    private ProbeProblems probes() {
        return new ProbeProblems(live, pod);
    }

    private DiagnosedProblem describe(String what) {
        return problem(Kind.CAUSE, what, StartFailures.why(what), "describe", "pod", pod.name());
    }

    private DiagnosedProblem problem(Kind kind, String what, String why, String... next) {
        return DiagnosedSet.problem(kind, pod, what, why, next);
    }
}
