package dev.statefulstack.internal.ops.backups;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.model.stack.BackupPaths;
import dev.statefulstack.internal.model.stack.Task;
import dev.statefulstack.internal.ops.backups.Backups.Result;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.Read;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Timer;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import dev.statefulstack.tree.MapNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs the Jobs through which commands reach a stack's store. Methods throw {@link UnusableInputException} if kubectl fails. */
final class StoreJobs {
    /** A pod that has not started by then probably lacks a Secret or an image. */
    private static final Duration START = Duration.ofMinutes(5);

    /** The time in the latest Job's name. The clock alone can repeat itself. */
    private static final AtomicLong LAST_NAME = new AtomicLong();

    private final Workload reader;
    private final List<Document> documents;
    private final Kube kube;
    private final Timer timer;
    private final Waiter waiter;
    private final Duration timeout;

    /** @param reader a workload of the stack whose pods can read the store */
    StoreJobs(Workload reader, List<Document> documents, Cluster cluster, Duration timeout, ProgressLog log) {
        this.reader = reader;
        this.documents = documents;
        this.timeout = timeout;
        kube = cluster.kube();
        timer = cluster.timer();
        waiter = new Waiter(kube, timer, log, namespace -> {});
    }

    /** Returns the log of a Job that lists the store. */
    Result list(ListJob.Store store) {
        String name = uniqueName(Task.name(reader.document().stack(), BackupPaths.BACKUP));
        ListJob list = ListJob.of(reader, store, documents, name);
        for (MapNode volume : Nodes.maps(list.pod(), "volumes")) {
            String secret = Nodes.text(volume, "secret", "secretName");
            String key = Nodes.text(
                    Nodes.maps(volume, "secret", "items").stream().findFirst().orElse(null), "key");
            if (!secret.isEmpty() && lacks(secret, key)) {
                return new Result(
                        false,
                        "the Secret " + reader.namespace() + "/" + secret + " is missing, or lacks the key " + key
                                + "\n  fix: create it with the store's keys, and the passphrase that the backups were taken with");
            }
        }
        String account = Nodes.text(list.pod(), "serviceAccountName");
        if (!account.isEmpty()
                && kube.readAs("name", reader.namespace(), "serviceaccount/" + account)
                        .isAbsent()) {
            return new Result(
                    false,
                    "the ServiceAccount " + reader.namespace() + "/" + account
                            + " is missing, so no Job can read the store\n  fix: create it first");
        }
        try {
            String uid = create(YamlWriter.write(List.of(list.job())), "-f", "-", "-o", "jsonpath={.metadata.uid}")
                    .strip();
            create(YamlWriter.write(List.of(list.configMapOf(uid))), "-f", "-");
            Result result = await(name);
            // Without that line, an empty log would pass for an empty store.
            return result != null && (!result.isSuccess() || BackupList.isList(result.text()))
                    ? result
                    : new Result(false, "the Job " + name + " or its log has disappeared\n  fix: run the same command");
        } finally {
            delete(name);
        }
    }

    private void delete(String name) {
        // A second try is cheaper than a leftover that somebody has to find.
        for (int tries = 0; tries < 2; tries++) {
            kube.call(reader.namespace(), "", "delete", "job,configmap", name, "--ignore-not-found", "--wait=false");
            if (kube.readAs("name", reader.namespace(), "job,configmap", name).isAbsent()) {
                return;
            }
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
    Result await(String job) {
        Duration start = timer.now();
        AtomicBoolean hasStarted = new AtomicBoolean();
        WorkloadStatus status;
        try {
            status = waiter.untilFinished(timeout, reader.namespace(), job, () -> {
                if (!hasStarted.get() && timer.hasPassed(START, start)) {
                    hasStarted.set(checkStart(job));
                }
            });
        } catch (StoppedException e) {
            return new Result(
                    false,
                    e.getMessage() + "\n  fix: run statefulstack doctor, or raise --timeout. The Job was not stopped");
        }
        if (status == null) {
            return null;
        }
        String log = kube.call(reader.namespace(), "", "logs", "job/" + job).out();
        return new Result(!status.hasFailed(), log.isBlank() && status.hasFailed() ? status.failure() : log);
    }

    /** Returns whether a pod of the Job has started, and throws if it is certain that none has. */
    private boolean checkStart(String job) {
        Read started = kube.readAs(
                "name", reader.namespace(), "pods", "-l", "job-name=" + job, "--field-selector=status.phase!=Pending");
        if (!started.isAbsent()) {
            return started.isFound();
        }
        Read events = kube.readAs(
                "custom-columns=:.involvedObject.name,:.message",
                reader.namespace(),
                "events",
                "--field-selector=type=Warning");
        throw StoppedException.failed("the Job " + job + " does not start"
                + (events.isFound() ? events.text() : "")
                        .lines()
                        .filter(line -> line.startsWith(job))
                        .map(line -> "\n" + line)
                        .collect(Collectors.joining()));
    }

    static String uniqueName(String base) {
        long time = LAST_NAME.updateAndGet(last -> Math.max(last + 1, System.currentTimeMillis()));
        return base.substring(0, Math.min(base.length(), Names.CRON_JOB)) + "-"
                + Long.toString(time, Character.MAX_RADIX);
    }

    /** Creates a Job. The wait for it shows whether that has worked. */
    String create(String input, String... arguments) {
        List<String> all = new ArrayList<>(List.of("create"));
        all.addAll(List.of(arguments));
        Kube.Result result = kube.run(Kube.QUICK, input, Kube.in(reader.namespace(), all));
        if (!result.isSuccess()) {
            throw new UnusableInputException(
                    "kubectl create failed for " + reader.namespace() + "/"
                            + reader.document().stack() + ": " + result.problem()
                            + "\n  fix: correct that error, or name the cluster with --context. You need the permission to create Jobs there");
        }
        return result.out();
    }
}
