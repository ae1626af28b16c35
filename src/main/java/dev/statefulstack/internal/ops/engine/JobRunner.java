package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.time.Duration;
import java.util.List;

/** Runs a Job that belongs to a procedure, and shows the end of its log. It adopts one that an interrupted run has left running. */
@Internal
public record JobRunner(Kube kube, Waiter waiter, ProgressLog log, Duration timeout, Outcomes outcomes) {
    void run(Document job) {
        String name = WorkloadStatus.resource(job);
        log.line("running " + name);
        List<Document> earlier = kube.get(job.namespace(), name);
        if (earlier.isEmpty() || !isRunning(earlier.get(0), job)) {
            // A finished one may be from before a rollback.
            earlier.forEach(this::delete);
            kube.write(
                    "create " + name,
                    () -> !kube.get(job.namespace(), name).isEmpty(),
                    job.namespace(),
                    YamlWriter.write(List.of(job.root())),
                    "create",
                    "-f",
                    "-");
        }
        WorkloadStatus status = waiter.untilFinished(timeout, job.namespace(), job.name(), () -> {});
        if (status == null) {
            throw StoppedException.failed(job + " was deleted before it was seen to complete");
        }
        String said = kube.call(job.namespace(), "", "logs", name, "--all-containers", "--tail=20")
                .out();
        if (status.hasFailed()) {
            throw StoppedException.failed(
                    name + " has failed:" + outcomes.quoted(said.isBlank() ? status.failure() : said));
        }
        outcomes.redaction().apply(said).lines().forEach(log::line);
        delete(job);
    }

    /** Deletes the Job of an abandoned procedure. One whose pod runs may be halfway through a volume's files, so it finishes first. */
    public void end(Document job) {
        for (Document earlier : kube.get(job.namespace(), WorkloadStatus.resource(job))) {
            boolean hasStarted = kube.get(job.namespace(), "pods", "--selector=job-name=" + job.name()).stream()
                    .anyMatch(pod -> Nodes.text(pod.root(), "status", "phase").equals("Running"));
            if (hasStarted) {
                waiter.untilFinished(timeout, job.namespace(), job.name(), () -> {});
            }
            delete(earlier);
        }
    }

    /** One with another image may wait forever for a mistyped tag. */
    private static boolean isRunning(Document live, Document wanted) {
        WorkloadStatus status = new WorkloadStatus(live);
        return !status.isComplete()
                && !status.hasFailed()
                && !Members.isTerminating(live)
                && images(live).equals(images(wanted));
    }

    private static List<String> images(Document job) {
        return new Workload(job)
                .allContainers().stream()
                        .map(container -> Nodes.text(container, "image"))
                        .toList();
    }

    private void delete(Document job) {
        String name = WorkloadStatus.resource(job);
        kube.write(
                "delete " + name,
                () -> kube.get(job.namespace(), name).isEmpty(),
                job.namespace(),
                "",
                "delete",
                name,
                "--cascade=foreground",
                "--ignore-not-found");
    }
}
