package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.WaitingReasons;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.Read;
import dev.statefulstack.internal.ops.doctor.ExitMessages;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.Lists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Says why the pods of a workload do not start, in the words of Kubernetes or of the server. It ends no wait, because an autoscaler may
 * add a node, and a server may crash only until its peers are up.
 */
final class StartObstacles {
    private final Kube kube;
    private final Set<List<String>> reported = new HashSet<>();

    StartObstacles(Kube kube) {
        this.kube = kube;
    }

    /** Returns a line for each obstacle that no earlier call has found. What kubectl cannot read has none. */
    List<String> newIn(List<Document> objects) {
        List<String> lines = new ArrayList<>();
        for (Document object : objects) {
            if (object.kind().equals("StatefulSet") || object.kind().equals("Deployment")) {
                Workload workload = new Workload(object);
                List<Document> pods = read(object, "pods", workload.selectorOption());
                if (workload.isStatefulSet() && pods.size() < workload.replicas()) {
                    addRejection(object, pods, lines);
                }
                pods.stream()
                        .filter(pod -> !SetPods.isTerminating(pod) && !pod.isReady())
                        .forEach(pod -> addPod(pod, lines));
            }
        }
        return lines;
    }

    /** A pod that a quota or an admission policy rejects leaves only an event. One from before the newest pod is outdated. */
    private void addRejection(Document set, List<Document> pods, List<String> lines) {
        String newest = pods.stream()
                .map(pod -> Nodes.text(pod.root(), "metadata", "creationTimestamp"))
                .max(Comparator.naturalOrder())
                .orElse("");
        String selector = "involvedObject.kind=StatefulSet,reason=FailedCreate,involvedObject.name=" + set.name();
        read(set, "events", "--field-selector=" + selector).stream()
                .filter(event -> lastSeen(event).compareTo(newest) >= 0)
                .max(Comparator.comparing(StartObstacles::lastSeen))
                .map(event -> Nodes.text(event.root(), "message"))
                .ifPresent(message -> add(set, message, () -> message, lines));
    }

    private static String lastSeen(Document event) {
        return Nodes.text(event.root(), "lastTimestamp");
    }

    private void addPod(Document pod, List<String> lines) {
        for (MapNode condition : Nodes.maps(pod.root(), "status", "conditions")) {
            if (Nodes.text(condition, "type").equals("PodScheduled")
                    && Nodes.text(condition, "status").equals("False")) {
                String message = Nodes.text(condition, "message");
                add(pod, message, () -> pod.name() + " cannot be scheduled: " + message, lines);
            }
        }
        Lists.concat(
                        Nodes.maps(pod.root(), "status", "initContainerStatuses"),
                        Nodes.maps(pod.root(), "status", "containerStatuses"))
                .forEach(container -> addContainer(pod, container, lines));
    }

    private void addContainer(Document pod, MapNode container, List<String> lines) {
        String name = Nodes.text(container, "name");
        String subject = "the container " + name + " of " + pod.name();
        String reason = Nodes.text(container, "state", "waiting", "reason");
        if (WaitingReasons.isFailedPull(reason) || WaitingReasons.isFailedStart(reason)) {
            String message = Nodes.text(container, "state", "waiting", "message");
            add(pod, name + " waits", () -> subject + " cannot start: " + reason + ": " + message, lines);
            return;
        }
        boolean isPrevious = WaitingReasons.isCrashLoop(reason);
        if (Nodes.find(container, isPrevious ? "lastState" : "state", "terminated") instanceof MapNode exit
                && (isPrevious || Nodes.integer(exit, 0, "exitCode") != 0)) {
            add(pod, name + " exits", () -> subject + " " + cause(pod, name, exit, isPrevious), lines);
        }
    }

    /** The termination message has only the last lines of the log, which may all be about the shutdown. */
    private String cause(Document pod, String container, Node exit, boolean isPrevious) {
        if (Nodes.text(exit, "reason").equals("OOMKilled")) {
            return "was OOM-killed";
        }
        Kube.Result log = kube.call(
                pod.namespace(),
                "",
                "logs",
                pod.name(),
                "-c",
                container,
                "--tail=" + ExitMessages.LOG_LINES,
                "--previous=" + isPrevious);
        String said = ExitMessages.quote((log.isSuccess() ? log.out() + "\n" : "") + Nodes.text(exit, "message"));
        return "has exited with code " + Nodes.text(exit, "exitCode")
                + (said.isEmpty() ? "" : "; its log says: " + said);
    }

    private void add(Document object, String obstacle, Supplier<String> line, List<String> lines) {
        if (reported.add(List.of(object.key(), object.uid(), obstacle))) {
            lines.add("warning: " + Redactor.text(object.redactor().message(line.get())));
        }
    }

    private List<Document> read(Document near, String... objects) {
        Read read = kube.read(near.namespace(), objects);
        return read.isUnknown() ? List.of() : read.documents();
    }
}
