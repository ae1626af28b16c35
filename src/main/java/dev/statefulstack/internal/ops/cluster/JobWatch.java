package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Follows the reconcile and backup Jobs that a command waits for: shows their progress, and ends the wait for one that only a person can unblock. */
final class JobWatch {
    /** Each look takes two kubectl calls, which a short Job is not worth. */
    private static final Duration INTERVAL = Duration.ofSeconds(9);

    private record Look(Duration time, String note) {}

    private final Kube kube;
    private final Timer timer;
    private final BlockedJobs blocked;
    private final Map<String, Look> looks = new HashMap<>();

    JobWatch(Kube kube, Timer timer) {
        this.kube = kube;
        this.timer = timer;
        blocked = new BlockedJobs(kube);
    }

    /**
     * Returns what to append to a line of progress, such as {@code " (kafka: topic 12 of 30)"}; empty for nothing.
     *
     * @throws StoppedException if a Job is blocked for good
     */
    String notes(List<WorkloadStatus> statuses) {
        List<String> notes = statuses.stream()
                .filter(status ->
                        !status.isComplete() && (ReconcileRun.reconciles(status.live()) || backsUp(status.live())))
                .map(status -> note(status.live()))
                .filter(note -> !note.isEmpty())
                .toList();
        return notes.isEmpty() ? "" : " (" + String.join("; ", notes) + ")";
    }

    private static boolean backsUp(Document object) {
        return object.kind().equals("Job")
                && !BackupJobs.purpose(new Workload(object)).isEmpty();
    }

    private String note(Document job) {
        Look last = looks.computeIfAbsent(job.uid(), uid -> new Look(timer.now(), ""));
        if (timer.hasPassed(INTERVAL, last.time())) {
            last = new Look(timer.now(), look(job));
            looks.put(job.uid(), last);
        }
        return last.note();
    }

    private String look(Document job) {
        Read pods = kube.read(job.namespace(), "pods", "--selector=job-name=" + job.name());
        JobPod newest = (pods.isUnknown() ? List.<Document>of() : pods.documents())
                .stream()
                        .map(pod -> backsUp(job) ? JobPod.ofBackup(pod) : new ReconcileRun(pod).attempts())
                        .filter(pod -> !pod.container().isEmpty())
                        .max(Comparator.comparing(JobPod::created))
                        .orElse(null);
        if (newest == null) {
            return "";
        }
        String stack = newest.pod().stack();
        ReconcileRun run = new ReconcileRun(newest.pod());
        if (backsUp(job)) {
            blocked.checkStore(job, newest);
            blocked.checkServersMayStart(job, newest);
        } else if (run.isBlocked()) {
            blocked.checkRetryCanHelp(job, run);
            return stack + ": not as declared, trying again";
        }
        // Other lines may differ with each retry, and would keep the wait from timing out.
        return newest.progress(kube).map(line -> stack + ": " + line).orElse("");
    }
}
