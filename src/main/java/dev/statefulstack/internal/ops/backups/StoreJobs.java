package dev.statefulstack.internal.ops.backups;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.ops.backups.Backups.JobResult;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.ClusterJob;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.Read;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Runs the Jobs through which commands reach a stack's store. Methods throw {@link UnusableInputException} if kubectl fails. */
final class StoreJobs {
    /** The time in the latest Job's name. The clock alone can repeat itself. */
    private static final AtomicLong LAST_NAME = new AtomicLong();

    private final Workload reader;
    private final List<Document> documents;
    private final Kube kube;
    private final Waiter waiter;
    private final Duration timeout;

    /** @param reader a workload of the stack whose pods can read the store */
    StoreJobs(Workload reader, List<Document> documents, Cluster cluster, Duration timeout, ProgressLog log) {
        this.reader = reader;
        this.documents = documents;
        this.timeout = timeout;
        kube = cluster.kube();
        waiter = new Waiter(kube, cluster.timer(), log, namespace -> {});
    }

    /** Returns the log of a Job that lists the store. */
    JobResult list(ListJob.Store store) {
        ClusterJob job = newJob(Task.name(reader.document().stack(), BackupPaths.BACKUP));
        ListJob list = ListJob.of(reader, store, documents, job.name());
        for (MapNode volume : Nodes.maps(list.pod(), "volumes")) {
            String secret = Nodes.text(volume, "secret", "secretName");
            String key = Nodes.text(
                    Nodes.maps(volume, "secret", "items").stream().findFirst().orElse(null), "key");
            if (!secret.isEmpty() && lacks(secret, key)) {
                return new JobResult(
                        false,
                        "the Secret " + reader.namespace() + "/" + secret + " is missing, or lacks the key " + key
                                + "\n  fix: create it with the store's keys, and the passphrase that the backups were taken with");
            }
        }
        String account = Nodes.text(list.pod(), "serviceAccountName");
        if (!account.isEmpty()
                && kube.readAs("name", reader.namespace(), "serviceaccount/" + account)
                        .isAbsent()) {
            return new JobResult(
                    false,
                    "the ServiceAccount " + reader.namespace() + "/" + account
                            + " is missing, so no Job can read the store\n  fix: create it first");
        }
        try {
            String uid = output(job.create(list.job(), "-o", "jsonpath={.metadata.uid}"));
            // The Job owns the ConfigMap, so Kubernetes deletes both.
            output(kube.call(job.namespace(), YamlWriter.write(List.of(list.configMapOf(uid))), "create", "-f", "-"));
            JobResult result = await(job);
            // Without that line, an empty log would pass for an empty store.
            return result != null && (!result.isSuccess() || BackupList.isList(result.text()))
                    ? result
                    : new JobResult(
                            false,
                            "the Job " + job.name() + " or its log has disappeared\n  fix: run the same command");
        } finally {
            job.discard(false);
        }
    }

    /** It prints the names of the keys, and no value. Who may not read Secrets can still run the Job. */
    private boolean lacks(String secret, String key) {
        Read keys = kube.readAs(
                        "go-template={{range $key, $_ := .data}}{{println $key}}{{end}}",
                        reader.namespace(),
                        "secret/" + secret)
                .orThrowUnlessForbidden("the Secret " + secret);
        return !keys.isUnknown() && keys.text().lines().noneMatch(key::equals);
    }

    /** Returns null if the Job disappears. */
    @Nullable
    JobResult await(ClusterJob job) {
        try {
            WorkloadStatus status = job.await(timeout, true);
            return status == null ? null : new JobResult(!status.hasFailed(), job.log(status));
        } catch (StoppedException e) {
            return new JobResult(
                    false,
                    e.getMessage() + "\n  fix: run statefulstack doctor, or raise --timeout. The Job was not stopped");
        }
    }

    /** Returns a Job with a unique name, which does not exist yet. */
    ClusterJob newJob(String base) {
        long time = LAST_NAME.updateAndGet(last -> Math.max(last + 1, System.currentTimeMillis()));
        String prefix = base.substring(0, Math.min(base.length(), Names.CRON_JOB));
        return waiter.job(reader.namespace(), prefix + "-" + Long.toString(time, Character.MAX_RADIX));
    }

    /** Returns the output of {@code kubectl create}, and throws if it has failed. */
    String output(Kube.Result result) {
        if (!result.isSuccess()) {
            throw new UnusableInputException(
                    "kubectl create failed for " + reader.namespace() + "/"
                            + reader.document().stack() + ": " + result.problem()
                            + "\n  fix: correct that error, or name the cluster with --context. You need the permission to create Jobs there");
        }
        return result.out().strip();
    }
}
