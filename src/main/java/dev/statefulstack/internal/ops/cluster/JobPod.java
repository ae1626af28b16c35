package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.Lists;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The attempts of a program in a Job's pod, or in a container that runs before a server. */
record JobPod(Document pod, String container) {
    private static final String PROGRESS = "progress: ";

    static JobPod ofBackup(Document pod) {
        return new JobPod(pod, BackupJobs.purpose(new Workload(pod)));
    }

    /** Returns one for each container and init container that has a status. */
    static Stream<JobPod> allOf(Document pod) {
        return statuses(pod).stream().map(status -> new JobPod(pod, Nodes.text(status, "name")));
    }

    /** Returns when the pod was created. Kubernetes' timestamps sort as strings. */
    String created() {
        return Nodes.text(pod.root(), "metadata", "creationTimestamp");
    }

    /** Returns when the last finished attempt began. */
    String began() {
        String time = ofExit("startedAt");
        return time.isEmpty() ? created() : time;
    }

    /** Returns when the newest attempt began, even if it has not finished. */
    String lastStart() {
        return isRunning() ? Nodes.text(status(), "state", "running", "startedAt") : began();
    }

    boolean isRunning() {
        return Nodes.find(status(), "state", "running") != null;
    }

    long restarts() {
        MapNode status = status();
        return status == null ? 0 : Nodes.integer(status, 0, "restartCount");
    }

    /** Returns a field of the last finished attempt; empty if there is none. */
    String ofExit(String field) {
        Node present = Nodes.find(status(), "state", "terminated");
        return Nodes.text(present == null ? Nodes.find(status(), "lastState", "terminated") : present, field);
    }

    /** Returns the last line of that attempt's message, or else its exit code. */
    String lastLine() {
        return ofExit("message")
                .strip()
                .lines()
                .reduce((first, last) -> last)
                .orElse("exit code " + ofExit("exitCode"));
    }

    /** Returns why that attempt has failed, without secrets. */
    String cause() {
        return Redactor.text(lastLine().replaceFirst("^error: ", ""));
    }

    /** Returns the last progress that the running program has logged, without secrets. */
    Optional<String> progress(Kube kube) {
        return (isRunning() ? log(kube, "--tail=20") : "")
                .lines()
                .filter(line -> line.startsWith(PROGRESS))
                .reduce((first, last) -> last)
                .map(line -> Redactor.text(line.substring(PROGRESS.length())));
    }

    /** Returns the program's log; empty if it cannot be read. */
    String log(Kube kube, String option) {
        Kube.Result result =
                kube.call(pod.namespace(), "", "logs", "pod/" + pod.name(), "--container=" + container, option);
        return result.isSuccess() ? result.out() : "";
    }

    private @Nullable MapNode status() {
        return Nodes.named(statuses(pod), container);
    }

    private static List<MapNode> statuses(Document pod) {
        return Lists.concat(
                Nodes.maps(pod.root(), "status", "initContainerStatuses"),
                Nodes.maps(pod.root(), "status", "containerStatuses"));
    }
}
