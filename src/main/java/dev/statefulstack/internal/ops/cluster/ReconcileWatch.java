package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.plan.Labels;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Follows the reconcile Jobs that a command waits for: shows their progress, and ends the wait for one that only a person can unblock. */
final class ReconcileWatch {
    /** Each look takes two kubectl calls, which a short Job is not worth. */
    private static final Duration INTERVAL = Duration.ofSeconds(9);

    private static final String PROGRESS = "progress: ";

    private record Look(Duration time, String note) {}

    private final Kube kube;
    private final Timer timer;
    private final Map<String, Look> looks = new HashMap<>();

    /** For each blocked Job, when its newest attempt had begun at the time that its servers were first seen rolled out. */
    private final Map<String, String> settled = new HashMap<>();

    ReconcileWatch(Kube kube, Timer timer) {
        this.kube = kube;
        this.timer = timer;
    }

    /**
     * Returns what to append to a line of progress, such as {@code " (kafka: topic 12 of 30)"}; empty for nothing.
     *
     * @throws StoppedException if a Job is blocked for good
     */
    String notes(List<WorkloadStatus> statuses) {
        List<String> notes = statuses.stream()
                .filter(status -> !status.isComplete() && ReconcileRun.reconciles(status.live()))
                .map(status -> note(status.live()))
                .filter(note -> !note.isEmpty())
                .toList();
        return notes.isEmpty() ? "" : " (" + String.join("; ", notes) + ")";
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
        ReconcileRun run = pods.isUnknown()
                ? null
                : ReconcileRun.in(pods.documents()).stream()
                        .max(Comparator.comparing(ReconcileRun::created))
                        .orElse(null);
        if (run == null) {
            return "";
        }
        String stack = run.pod().stack();
        if (run.isBlocked()) {
            checkRetryCanHelp(job, run);
            return stack + ": not as declared, trying again";
        }
        // Other lines may differ with each retry, and would keep the wait from timing out.
        return (run.isRunning() ? run.log(kube, "--tail=20") : "")
                .lines()
                .filter(line -> line.startsWith(PROGRESS))
                .reduce((first, last) -> last)
                .map(line -> stack + ": " + Redactor.text(line.substring(PROGRESS.length())))
                .orElse("");
    }

    /** A rollout may bring what is missing, such as an image with an extension. So only an attempt that began after it counts. */
    private void checkRetryCanHelp(Document job, ReconcileRun run) {
        Read read = kube.read(job.namespace(), "statefulsets");
        List<Workload> sets = Workload.statefulSetsIn(read.isUnknown() ? List.of() : read.documents()).stream()
                .filter(set -> run.pod().stack().equals(set.podLabels().get(Labels.INSTANCE)))
                .toList();
        if (sets.isEmpty() || !sets.stream().allMatch(set -> new WorkloadStatus(set.document()).isComplete())) {
            settled.remove(job.uid());
        } else if (run.began().compareTo(settled.computeIfAbsent(job.uid(), uid -> run.lastStart())) > 0) {
            throw StoppedException.failed(job + " cannot make the servers match the declarations:"
                    + run.report(sets.get(0).name(), kube).stream()
                            .map(each -> "\n" + each.severity() + ": " + each.what() + "\n  fix: " + each.fix())
                            .collect(Collectors.joining()));
        }
    }
}
