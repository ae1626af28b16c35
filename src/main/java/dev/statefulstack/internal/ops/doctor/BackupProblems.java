package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Explains a backup, restore test or restore whose newest run has failed. */
final class BackupProblems {
    private static final int ATTEMPTS = 3;

    private BackupProblems() {}

    /** Whether the objects have pods of backups, whose CronJobs tell whether a later run has succeeded. */
    static boolean haveRun(List<Document> objects) {
        return objects.stream()
                .anyMatch(object -> object.kind().equals("Pod")
                        && !BackupJobs.purpose(new Workload(object)).isEmpty());
    }

    /** Returns the report; empty if all is well. */
    static String in(LiveObjects live) {
        Map<String, LivePod> newest = new TreeMap<>();
        Map<String, Long> successes = new HashMap<>();
        for (LivePod pod : live.pods()) {
            String key = key(new Workload(pod.document()));
            if (key.isEmpty() || pod.isBeingDeleted()) {
                continue;
            }
            if (pod.status("phase").equals("Succeeded")) {
                successes.merge(key, created(pod), Math::max);
            } else if (!cause(live, pod).isEmpty()) {
                newest.merge(key, pod, (one, other) -> created(one) >= created(other) ? one : other);
            }
        }
        for (Document cronJob : live.all("CronJob")) {
            successes.merge(
                    key(new Workload(cronJob)),
                    LivePod.second(Nodes.text(cronJob.root(), "status", "lastSuccessfulTime")),
                    Math::max);
        }
        StringBuilder text = new StringBuilder();
        newest.forEach((key, pod) -> {
            if (created(pod) > successes.getOrDefault(key, -1L)) {
                text.append(DiagnosedProblem.line(key))
                        .append(": the last run has failed\n")
                        .append("  cause: ")
                        .append(DiagnosedProblem.line(cause(live, pod)))
                        .append('\n')
                        .append("  next:  ")
                        .append(KubectlText.call(
                                pod.document(),
                                pod.status("phase").equals("Pending") ? "describe" : "logs",
                                "pod/" + pod.name()))
                        .append('\n');
            }
        });
        return text.toString();
    }

    /** Such as {@code backup of shop/db}; empty for other pods. */
    private static String key(Workload workload) {
        String purpose = BackupJobs.purpose(workload)
                .replace(BackupPaths.FIRST_BACKUP, BackupPaths.BACKUP)
                .replace('-', ' ');
        return purpose.isEmpty() || !workload.podLabels().containsKey(Labels.INSTANCE)
                ? ""
                : purpose + " of " + workload.namespace() + "/"
                        + workload.podLabels().get(Labels.INSTANCE);
    }

    private static long created(LivePod pod) {
        return LivePod.second(Nodes.text(pod.document().root(), "metadata", "creationTimestamp"));
    }

    /** The scripts print their error last. Empty if the pod has not failed. */
    private static String cause(LiveObjects live, LivePod pod) {
        for (MapNode status : pod.containers()) {
            Node exit = Nodes.find(status, "state", "terminated") == null
                    ? LivePod.lastExit(status)
                    : Nodes.find(status, "state", "terminated");
            String code = Nodes.text(exit, "exitCode");
            if (Nodes.text(exit, "reason").equals("OOMKilled")) {
                String helper = BackupJobs.purpose(new Workload(pod.document()))
                        .replace(BackupPaths.FIRST_BACKUP, BackupPaths.BACKUP);
                return "it has exceeded its memory limit: raise that with .helperResources(\"" + helper
                        + "\", cpu, memory)";
            }
            // The one-off Jobs start with the servers, so their first attempts may fail.
            boolean isFinal =
                    pod.status("phase").equals("Failed") || Nodes.integer(status, 0, "restartCount") >= ATTEMPTS;
            if (!code.isEmpty() && !code.equals("0") && isFinal) {
                List<String> lines = Nodes.text(exit, "message").strip().lines().toList();
                return lines.isEmpty()
                        ? "it has exited with code " + code
                        : lines.getLast().replaceFirst("^error: ", "");
            }
            if (Nodes.text(status, "state", "waiting", "reason").matches(".*ImagePull.*|CreateContainerConfigError")) {
                return Nodes.text(status, "state", "waiting", "message");
            }
        }
        boolean isStuck =
                pod.status("phase").equals("Pending") && !pod.isSandboxReady() && live.now() - created(pod) > 60;
        return isStuck
                ? live.eventMessage(pod.document(), "FailedMount|FailedScheduling")
                : pod.status("phase").equals("Failed") ? pod.status("message") : "";
    }
}
