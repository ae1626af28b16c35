package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.SecurePaths;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A pod of a stack's reconcile Job or resync CronJob, and the report of its last finished attempt. {@link DesiredState} defines the format.
 */
public record ReconcileRun(Document pod) {
    private static final Pattern LINE = Pattern.compile("(error|warning): (.+?); fix: (.+)", Pattern.DOTALL);

    /** The kubelet keeps this many bytes of a termination message. All containers of a pod share three times as many. */
    private static final int MESSAGE_BYTES = 4096;

    /** The first attempts may fail while the servers start. */
    private static final int ATTEMPTS = 3;

    /** Whether a CronJob, a Job or a pod runs the program of a {@link DesiredState}. */
    public static boolean reconciles(Document object) {
        return object.kind().matches("CronJob|Job|Pod") && !container(object).isEmpty();
    }

    private static String container(Document object) {
        return new Workload(object)
                .containers().stream()
                        .filter(each -> Nodes.maps(each, "volumeMounts").stream()
                                .anyMatch(
                                        mount -> Nodes.text(mount, "mountPath").equals(SecurePaths.DESIRED_STATE)))
                        .map(each -> Nodes.text(each, "name"))
                        .filter(name -> name.equals(DesiredState.JOB) || name.equals(DesiredState.CRON_JOB))
                        .findFirst()
                        .orElse("");
    }

    public static List<ReconcileRun> in(List<Document> objects) {
        return objects.stream()
                .filter(each -> each.kind().equals("Pod") && reconciles(each))
                .map(ReconcileRun::new)
                .toList();
    }

    /** Whether the last attempt has compared the servers with the declarations. */
    public boolean hasReport() {
        return hasSucceeded() || !parse(message(), "").isEmpty();
    }

    /** Whether the Job is retrying because of a difference that it has reported. */
    public boolean isBlocked() {
        return hasReport() && !hasSucceeded();
    }

    private boolean hasSucceeded() {
        return Nodes.text(pod.root(), "status", "phase").equals("Succeeded")
                || attempts().ofExit("exitCode").equals("0");
    }

    /** Returns why the program keeps failing before it can report; empty if it does not. */
    public String failure() {
        if (hasReport() || attempts().restarts() < ATTEMPTS) {
            return "";
        }
        return attempts().ofExit("reason").equals("OOMKilled")
                ? "it has exceeded its memory limit: raise that with .helperResources(\"reconcile\", cpu, memory)"
                : attempts().lastLine();
    }

    JobPod attempts() {
        return new JobPod(pod, container(pod));
    }

    /** Returns when the pod was created. */
    public String created() {
        return attempts().created();
    }

    /** Returns when the last finished attempt began. */
    public String began() {
        return attempts().began();
    }

    /**
     * Returns the report. One that is too long for the pod's status comes from its log.
     *
     * @param kube null if there is no cluster to read the log from
     */
    public List<DriftItem> report(String stack, @Nullable Kube kube) {
        String target = stack + " -n " + pod.namespace();
        List<DriftItem> kept = parse(message(), target);
        if (!isTruncated()) {
            return kept;
        }
        List<DriftItem> all = kube == null
                ? List.of()
                : parse(attempts().log(kube, "--previous=" + attempts().isRunning()), target);
        if (!all.isEmpty() && all.size() >= kept.size()) {
            return all;
        }
        // The unread part may have errors.
        kept.add(
                new DriftItem(true, "the Job has found more differences, and its log could not be read", logCommand()));
        return kept;
    }

    public String logCommand() {
        return "kubectl -n " + pod.namespace() + " logs " + pod.name();
    }

    private boolean isTruncated() {
        int limit = Math.min(
                MESSAGE_BYTES,
                3 * MESSAGE_BYTES / new Workload(pod).allContainers().size());
        return message().getBytes(StandardCharsets.UTF_8).length >= limit;
    }

    private static List<DriftItem> parse(String text, String target) {
        List<DriftItem> found = new ArrayList<>();
        text.lines()
                .distinct()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .forEach(line -> found.add(new DriftItem(
                        line.group(1).equals("error"),
                        line.group(2),
                        line.group(3).replace("{stack}", target))));
        return found;
    }

    private String message() {
        return attempts().ofExit("message");
    }
}
