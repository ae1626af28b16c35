package dev.statefulstack.internal.ops.backups;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.StoppedWorkloads;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.ClusterJob;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.text.redact.Redactor;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.function.BiPredicate;

/** Lists, takes and tests the backups of one stack. Methods throw {@link UnusableInputException} if kubectl fails. */
public final class Backups {
    /** The outcome of a Job, with its log or the list. */
    public record JobResult(boolean isSuccess, String text) {
        /** Returns why it has failed, redacted: the last error of the log, or else all of it. */
        public String problem() {
            String log = text.strip();
            int error = ("\n" + log).lastIndexOf("\nerror: ");
            return Redactor.text(error < 0 ? log : log.substring(error + "error: ".length()));
        }
    }

    private final Workload cronJob;
    private final List<Document> documents;
    private final Kube kube;
    private final StoreJobs jobs;

    private Backups(Workload cronJob, List<Document> documents, Cluster cluster, Duration timeout, ProgressLog log) {
        this.cronJob = cronJob;
        this.documents = documents;
        kube = cluster.kube();
        jobs = new StoreJobs(cronJob, documents, cluster, timeout, log);
    }

    /**
     * Returns one for each stack that has backups.
     *
     * @param timeout for each Job
     */
    public static List<Backups> in(List<Document> documents, Cluster cluster, Duration timeout, PrintStream progress) {
        ProgressLog log = new ProgressLog(progress, cluster.timer());
        return BackupJobs.cronJobs(documents, BackupPaths.BACKUP).stream()
                .map(job -> new Backups(job, documents, cluster, timeout, log))
                .toList();
    }

    public String stack() {
        return cronJob.document().stack();
    }

    @Override
    public String toString() {
        return cronJob.namespace() + "/" + stack();
    }

    public JobResult take() {
        return runOnce(cronJob, BackupList::hasBackupSince);
    }

    public JobResult test() {
        return runOnce(
                BackupJobs.cronJobs(documents, BackupPaths.TEST).stream()
                        .filter(job -> job.document()
                                .stackId()
                                .equals(cronJob.document().stackId()))
                        .findFirst()
                        .orElseThrow(
                                () -> new UnusableInputException("the manifests lack the restore test of " + this)),
                BackupList::hasPassedTestSince);
    }

    /**
     * Runs a CronJob now. The Job belongs to the CronJob, so its success counts for the alerts.
     *
     * @param hasEffect whether the catalog shows the work of a Job that was created at that time
     */
    private JobResult runOnce(Workload scheduled, BiPredicate<BackupList, String> hasEffect) {
        if (scheduled.equals(cronJob)
                && StoppedWorkloads.areIn(documents, cronJob.document().stackId())) {
            return new JobResult(false, "the stack is stopped\n  fix: remove .stopped(), and run statefulstack apply");
        }
        if (kube.get(cronJob.namespace(), "cronjob/" + scheduled.name()).isEmpty()) {
            return new JobResult(
                    false, "the cluster has no " + scheduled.document() + "\n  fix: run statefulstack apply");
        }
        ClusterJob job = jobs.newJob(scheduled.name());
        // The API server's clock, since that of a laptop may be wrong.
        String created = jobs.output(job.createFrom(scheduled.name(), "-o", "jsonpath={.metadata.creationTimestamp}"));
        JobResult result = jobs.await(job);
        if (result != null) {
            return result;
        }
        // The CronJob deletes a restore test that has passed at once, to free its volume.
        JobResult log = jobs.list(ListJob.Store.OWN);
        if (log.isSuccess() && hasEffect.test(BackupList.parse(cronJob.namespace(), stack(), log.text()), created)) {
            return new JobResult(true, "");
        }
        return new JobResult(
                false,
                "the Job " + job.name() + " has disappeared, and "
                        + (log.isSuccess() ? "the catalog shows no result of it" : "the catalog cannot be read")
                        + "\n  fix: find out what deletes Jobs in this namespace, and run the same command");
    }

    public JobResult list() {
        JobResult log = jobs.list(ListJob.Store.OWN);
        return log.isSuccess()
                ? new JobResult(true, ListText.of(BackupList.parse(cronJob.namespace(), stack(), log.text())))
                : log;
    }

    /** Returns the CronJob that takes the backups. */
    public Workload cronJob() {
        return cronJob;
    }
}
