package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.backup.BackupPaths;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Decides that a Job's retries cannot succeed, and then throws {@link StoppedException} with the cause. */
final class BlockedJobs {
    /** New keys and permissions take some seconds to work everywhere in a cloud. */
    private static final int STORE_RETRIES = 2;

    private final Kube kube;

    /** For each blocked Job or member, when its newest attempt had begun at the first look that counts. */
    private final Map<String, String> settled = new HashMap<>();

    BlockedJobs(Kube kube) {
        this.kube = kube;
    }

    /** The user may just have corrected the Secret. So only an attempt that began during this wait counts. */
    void checkStore(Document job, JobPod pod) {
        if (isRepeatedNow(job, pod) && pod.ofExit("exitCode").equals(BackupPaths.MISCONFIGURED)) {
            throw StoppedException.failed(job + " cannot use the backup store: " + pod.cause()
                    + "\n  fix: correct that, and run the same command");
        }
    }

    /**
     * The first backup waits for servers that wait for a restore. The retries give a peer with data the time to start.
     */
    void checkServersMayStart(Document job, JobPod pod) {
        if (Nodes.contains(job.root(), BackupPaths.RESTORE_FROM)
                || Nodes.contains(job.root(), BackupPaths.STARTS_EMPTY)) {
            return;
        }
        Read read = kube.read(
                job.namespace(),
                "pods",
                "--selector=" + Labels.INSTANCE + "=" + pod.pod().stack());
        List<JobPod> refusals = (read.isUnknown() ? List.<Document>of() : read.documents())
                .stream()
                        .flatMap(JobPod::allOf)
                        .filter(each -> each.lastLine().contains(BackupPaths.WOULD_START_EMPTY))
                        .toList();
        for (JobPod member : refusals) {
            if (isRepeatedNow(member.pod(), member)) {
                throw StoppedException.failed(member.pod() + " waits for a restore: " + member.cause()
                        + "\n  fix: do that, and run the same command");
            }
        }
    }

    private boolean isRepeatedNow(Document owner, JobPod pod) {
        return pod.began().compareTo(settled.computeIfAbsent(owner.uid(), uid -> pod.lastStart())) > 0
                && pod.restarts() >= STORE_RETRIES;
    }

    /** A rollout may bring what is missing, such as an image with an extension. So only an attempt that began after it counts. */
    void checkRetryCanHelp(Document job, ReconcileRun run) {
        Read read = kube.read(job.namespace(), "statefulsets");
        List<Workload> sets = Workload.statefulSetsIn(read.isUnknown() ? List.of() : read.documents()).stream()
                .filter(set -> run.pod().stack().equals(set.podLabels().get(Labels.INSTANCE)))
                .toList();
        if (sets.isEmpty() || !sets.stream().allMatch(set -> new WorkloadStatus(set.document()).isComplete())) {
            settled.remove(job.uid());
        } else if (run.began()
                        .compareTo(settled.computeIfAbsent(
                                job.uid(), uid -> run.attempts().lastStart()))
                > 0) {
            throw StoppedException.failed(job + " cannot make the servers match the declarations:"
                    + run.report(sets.getFirst().name(), kube).stream()
                            .map(each -> "\n" + each.severity() + ": " + each.what() + "\n  fix: " + each.fix())
                            .collect(Collectors.joining()));
        }
    }
}
