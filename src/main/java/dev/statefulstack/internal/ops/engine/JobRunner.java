package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.ClusterJob;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import java.time.Duration;
import java.util.List;

/** Runs a Job that belongs to a procedure, and shows the end of its log. It adopts one that an interrupted run has left running. */
public record JobRunner(Kube kube, Waiter waiter, ProgressLog log, Duration timeout, OutputPatterns outcomes) {
    void run(Document manifest) {
        ClusterJob job = waiter.job(manifest.namespace(), manifest.name());
        log.line("running " + job);
        List<Document> earlier = job.get();
        if (earlier.isEmpty() || !isRunning(earlier.getFirst(), manifest)) {
            // A finished one may be from before a rollback.
            earlier.forEach(each -> job.delete(true));
            Kube.Result created = job.create(manifest.root());
            if (job.get().isEmpty()) {
                throw StoppedException.failed("kubectl cannot create " + job + ": " + Kube.withoutEffect(created));
            }
        }
        // The pod is pending while it pulls a server's images and attaches its volume, so only the user's timeout
        // applies.
        WorkloadStatus status = job.await(timeout, false);
        if (status == null) {
            throw StoppedException.failed(manifest + " was deleted before it was seen to complete");
        }
        String said = job.log(status, "--all-containers", "--tail=20");
        if (status.hasFailed()) {
            throw StoppedException.failed(job + " has failed:" + outcomes.quoted(said));
        }
        outcomes.redaction().apply(said).lines().forEach(log::line);
        job.delete(true);
    }

    /** Deletes the Job of an abandoned procedure. One whose pod runs may be halfway through a volume's files, so it finishes first. */
    public void end(Document manifest) {
        ClusterJob job = waiter.job(manifest.namespace(), manifest.name());
        if (!job.get().isEmpty()) {
            if (kube.get(job.namespace(), "pods", "--selector=job-name=" + job.name()).stream()
                    .anyMatch(pod -> Nodes.text(pod.root(), "status", "phase").equals("Running"))) {
                job.await(timeout, false);
            }
            job.delete(true);
        }
    }

    /** One with another image may wait forever for a mistyped tag. */
    private static boolean isRunning(Document live, Document wanted) {
        WorkloadStatus status = new WorkloadStatus(live);
        return !status.isComplete()
                && !status.hasFailed()
                && !SetPods.isTerminating(live)
                && new Workload(live).images().equals(new Workload(wanted).images());
    }
}
