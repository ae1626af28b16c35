package dev.statefulstack.internal.ops.preflight;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.WaitingReasons;
import dev.statefulstack.internal.ops.cluster.ClusterJob;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.Read;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Timer;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.plan.action.ShellLine;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Lists;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs a {@link ProbeJob}, and deletes it. Only a failed pull or an unbound volume is an obstacle; a probe that cannot run is a warning. */
final class ProbeRun {
    /** The kubelet retries a pull twice in this time. */
    static final Duration PATIENCE = Duration.ofSeconds(40);

    private static final Duration PROVISIONING = Duration.ofMinutes(5);

    /**
     * What keeps the probe from passing.
     *
     * @param patience how long it may last
     * @param fix empty if it says nothing about the procedure
     */
    private record Delay(String what, Duration patience, String fix) {}

    private final Preflight preflight;
    private final ProbeJob probe;
    private final Kube kube;
    private final ClusterJob job;
    private final String subject;

    ProbeRun(Preflight preflight, ProbeJob probe) {
        this.preflight = preflight;
        this.probe = probe;
        kube = preflight.session.kube;
        job = preflight.session.waiter.job(probe.workload().namespace(), probe.name());
        subject = String.join(
                ", ",
                Lists.concat(
                        probe.images(),
                        probe.volumes().stream()
                                .map(volume -> "the class " + volume.storageClass())
                                .toList()));
    }

    void run() {
        preflight.session.log.heading("probing " + subject);
        // A killed run's probe may have had other images.
        job.discard(true);
        Kube.Result created = job.create(probe.manifest());
        try {
            if (created.isSuccess()) {
                await();
            } else if (created.err().contains("Error from server")
                    || created.err().contains(" is invalid")) {
                skip(created.problem());
            } else {
                throw StoppedException.failed("kubectl cannot create " + job + ": " + created.problem());
            }
        } finally {
            job.discard(true);
        }
    }

    private void await() {
        Timer timer = job.timer();
        Map<String, Duration> since = new HashMap<>();
        for (Delay delay = look(); delay != null; delay = look()) {
            if (timer.hasPassed(
                    delay.patience(), since.computeIfAbsent(delay.patience() + delay.fix(), key -> timer.now()))) {
                if (delay.fix().isEmpty()) {
                    skip(delay.what());
                } else {
                    preflight.refuse(delay.what(), delay.fix());
                }
                return;
            }
            timer.sleep(Waiter.POLL);
        }
    }

    private void skip(String why) {
        preflight.warn("the preflight check skips " + subject + ": " + why.strip());
    }

    /** Returns null when the probe has passed. */
    private @Nullable Delay look() {
        Read pods = kube.read(job.namespace(), "pods", "--selector=job-name=" + probe.name())
                .orThrowUnlessForbidden("the pod of " + job);
        if (pods.isUnknown()) {
            return new Delay("you may not list pods", Duration.ZERO, "");
        }
        if (!pods.documents().isEmpty()) {
            return look(pods.documents().getFirst().root());
        }
        Read live = kube.read(job.namespace(), job.toString());
        return live.isFound() && new WorkloadStatus(live.documents().getFirst()).isComplete()
                ? null
                : new Delay(job + " has no pod, as when a quota or a policy rejects it", PATIENCE, "");
    }

    private @Nullable Delay look(MapNode pod) {
        if (Nodes.text(pod, "status", "phase").equals("Succeeded")) {
            return null;
        }
        if (Nodes.text(pod, "spec", "nodeName").isEmpty()) {
            return unscheduled(Nodes.maps(pod, "status", "conditions").stream()
                    .map(each -> Nodes.text(each, "message"))
                    .collect(Collectors.joining()));
        }
        Delay pulling = null;
        for (String image : probe.images()) {
            MapNode status = Nodes.named(Nodes.maps(pod, "status", "containerStatuses"), probe.containerName(image));
            String reason = Nodes.text(status, "state", "waiting", "reason");
            if (WaitingReasons.isFailedPull(reason)) {
                return new Delay(
                        "the image " + image + " cannot be pulled: "
                                + Nodes.text(status, "state", "waiting", "message"),
                        PATIENCE,
                        bringsCredentials()
                                ? ""
                                : "correct its name or the pull Secret, or copy it to your registry. statefulstack images lists all images");
            }
            if (Nodes.text(status, "imageID").isEmpty() && !WaitingReasons.isFailedStart(reason)) {
                pulling = new Delay(
                        "the pod of " + job + " has not started " + image,
                        Nodes.text(pod, "status", "phase").equals("Failed") ? Duration.ZERO : ProbeJob.DEADLINE,
                        "");
            }
        }
        return pulling;
    }

    /** Whether the manifests have a pull Secret, which the cluster may get only later. */
    private boolean bringsCredentials() {
        return preflight.after.stream()
                .anyMatch(each -> each.kind().endsWith("Secret")
                        && Nodes.named(Nodes.maps(probe.workload().template(), "spec", "imagePullSecrets"), each.name())
                                != null);
    }

    /** The scheduler gives no reason while it waits for a volume. A PVC that a quota rejects, or a full node, affects only the probe. */
    private Delay unscheduled(String reason) {
        boolean awaitsVolume = !probe.volumes().isEmpty()
                && !reason.contains("Insufficient")
                && (reason.isEmpty() || reason.matches("(?s).*([Vv]olume|storage).*"))
                && kube.readAs("name", job.namespace(), "pvc")
                        .orThrowUnlessForbidden("the PVCs")
                        .result()
                        .out()
                        .contains(probe.name());
        String why = reason.isEmpty() ? "" : ": " + reason;
        return awaitsVolume
                ? new Delay(
                        "a pod like those of " + probe.workload().document() + " gets no volume of the class "
                                + probe.volumes().getFirst().storageClass() + why,
                        PROVISIONING,
                        "check the class's provisioner and zones with "
                                + ShellLine.PLAIN.kubectl(
                                        job.namespace(),
                                        List.of(
                                                "get",
                                                "events",
                                                "--field-selector=involvedObject.kind=PersistentVolumeClaim")))
                : new Delay("the pod of " + job + " is not scheduled" + why, PATIENCE, "");
    }
}
