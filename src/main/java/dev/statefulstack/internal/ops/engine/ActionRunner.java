package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.cluster.ApplyCall;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.Prerequisites;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Timer;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.ops.cluster.Waiter.Poll;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Wait;
import dev.statefulstack.internal.plan.action.Write;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Quantities;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs one action until the cluster shows its effect, or throws {@link StoppedException}. */
public final class ActionRunner {
    /** kubectl waits this long at a time, so that the progress is shown in between. */
    private static final String SLICE = "--timeout=5s";

    /** Errors of a wait that time does not fix. */
    private static final Pattern HOPELESS = Pattern.compile("\\(Forbidden\\)|exceeded its progress deadline");

    private final Cluster cluster;
    private final Kube kube;
    private final Waiter waiter;
    private final Timer timer;
    private final ProgressLog log;
    private final Duration timeout;
    private final OutputPatterns outcomes;
    private final ExecRunner execs;
    private List<Document> watched = List.of();
    private List<Document> unrecorded = List.of();

    /** @param redaction hides secrets in what kubectl and the servers print */
    public ActionRunner(
            Cluster cluster, Waiter waiter, ProgressLog log, Duration timeout, UnaryOperator<String> redaction) {
        this.cluster = cluster;
        kube = cluster.kube();
        this.waiter = waiter;
        timer = cluster.timer();
        this.log = log;
        this.timeout = timeout;
        outcomes = new OutputPatterns(redaction);
        execs = new ExecRunner(kube, waiter, timeout, outcomes);
    }

    /** From now on, each wait also shows the pods of these workloads, and counts them and the bytes that they copy as progress. */
    public void watch(List<Document> workloads) {
        watched = workloads;
        waiter.measure(CopiedBytes.ofUnready(kube, workloads));
    }

    /** From now on, applies these live objects on the server side, because client-side apply would remove none of their fields. */
    public void keepServerSide(List<Document> live) {
        unrecorded = live;
    }

    /** Runs a kubectl call that only reads, without a line in the progress. */
    public void check(Action action) {
        outcomes.outcome(action, kubectl(action, ((ActionKind.CheckSecrets) action.kind()).arguments()));
    }

    /** Runs the action. The line is how {@code plan} prints it. */
    public void run(Action action, String line) {
        waiter.workOn(Stream.ofNullable(action.target()).toList());
        switch (action.kind()) {
            case ActionKind.ApplyManifests apply -> apply(apply.documents());
            case ActionKind.AwaitCapacity capacity -> until(action, () -> capacity(action, capacity));
            case ActionKind.RunJob(Document job) -> jobs().run(job);
            case ActionKind.KeepReplicas keep ->
                new ReplicaCount(cluster, Objects.requireNonNull(action.target())).keep(keep);
            default -> {
                // Without a line it is a notice: the step's title was all.
                if (!line.isEmpty()) {
                    logAndRun(action, line);
                }
            }
        }
    }

    private void logAndRun(Action action, String line) {
        log.line(line);
        switch (action.kind()) {
            case Write write -> write(action, write);
            case ActionKind.CheckSecrets _ -> check(action);
            case ActionKind.Exec exec -> execs.run(action, exec);
            case ActionKind.ExecWithId exec -> execs.runWithId(action, exec);
            case ActionKind.ExecWithSecret exec -> execs.runWithSecret(action, exec);
            case ActionKind.AwaitValue value -> execs.await(action, value);
            case ActionKind.DeleteRuns runs -> write(action, runs.with(activeJobs(action, runs.cronJob())));
            case ActionKind.AwaitRuns runs -> until(action, () -> idle(activeJobs(action, runs.cronJob())));
            case ActionKind.AwaitTerminated pods -> until(action, () -> terminated(action, pods));
            case Wait wait -> until(action, () -> await(action, wait));
            case ActionKind.Sleep sleep -> timer.sleep(Duration.ofSeconds(sleep.seconds()));
            default -> throw new IllegalArgumentException("only a person runs " + line);
        }
    }

    public JobRunner jobs() {
        return new JobRunner(kube, waiter, log, timeout, outcomes);
    }

    /** Sends the documents on standard input: what is applied is what was planned, even if a file changes meanwhile. */
    public void apply(List<Document> documents) {
        if (documents.isEmpty()) {
            return;
        }
        log.line("applying " + Counts.of(documents.size(), "object"));
        ApplyCall.of(
                        Prerequisites.first(documents),
                        manifest -> unrecorded.stream().anyMatch(live -> AppliedManifest.isSame(live, manifest)))
                .forEach(call -> send(call, documents));
        List<Document> lacking = notApplied(documents).stream()
                .filter(document -> !WorkloadStatus.hasTtl(document))
                .toList();
        if (!lacking.isEmpty()) {
            throw StoppedException.failed("kubectl cannot apply " + lacking.getFirst() + ": " + Kube.NO_EFFECT);
        }
    }

    private void send(ApplyCall call, List<Document> all) {
        // A short timeout is meant for waits. Killing kubectl here would leave a part of the objects applied.
        Duration limit = timeout.compareTo(Kube.QUICK) < 0 ? Kube.QUICK : timeout;
        Kube.Result result = Prerequisites.retrying(all, timer, () -> call.run(kube, limit));
        // After a failure, an object that had the manifest before may still have edits that the apply was to overwrite.
        if (!result.isSuccess()) {
            throw StoppedException.failed("kubectl apply failed:"
                    + outcomes.quoted(result.err().isBlank() ? result.problem() : result.err()));
        }
        outcomes.redaction().apply(result.err()).lines().forEach(log::line);
    }

    /** Reads the cluster, and returns those of the manifests that it does not have. */
    public List<Document> notApplied(List<Document> documents) {
        Map<String, List<Document>> live =
                cluster.live(documents).stream().collect(Collectors.groupingBy(Document::name));
        return documents.stream()
                .filter(document -> !AppliedManifest.isIn(live.getOrDefault(document.name(), List.of()), document))
                .toList();
    }

    private void write(Action action, Write write) {
        List<Document> before = write instanceof Write.Update ? List.of() : read(action, write);
        Kube.Result result = kubectl(action, completed(write));
        until(action, () -> switch (write.state(before, read(action, write))) {
            case PRESENT -> Poll.DONE;
            case UNDER_WAY -> Poll.pending("still terminating");
            case MISSING -> {
                if (OutputPatterns.matches(action.donePattern(), result.output())) {
                    yield OutputPatterns.ALREADY_DONE;
                }
                throw result.isSuccess()
                        ? outcomes.failure(action, Kube.withoutEffect(result))
                        : outcomes.failure(action, result);
            }
        });
    }

    private void until(Action action, Supplier<Poll> condition) {
        waiter.until(timeout, List.of(action.namespace()), condition);
    }

    /** An interrupted run may have deleted the object already. */
    private static List<String> completed(Write write) {
        if (write instanceof Write.Deletion) {
            return Lists.concat(write.arguments(), List.of("--ignore-not-found"));
        }
        return write.arguments();
    }

    private List<Document> read(Action action, ActionKind.KubectlCall call) {
        return kube.get(action.namespace(), call.objects().query().toArray(String[]::new));
    }

    private Kube.Result kubectl(Action action, List<String> arguments) {
        return kube.run(timeout, "", Kube.in(action.namespace(), arguments));
    }

    private Poll await(Action action, Wait wait) {
        Document workload = Objects.requireNonNull(action.target());
        // Of two timeouts, kubectl takes the last.
        Kube.Result result =
                kube.run(Kube.QUICK, "", Kube.in(action.namespace(), Lists.concat(wait.arguments(), List.of(SLICE))));
        // kubectl refuses to wait for a held StatefulSet, all of whose pods may have started since.
        if ((result.isSuccess() || result.err().contains("only available for RollingUpdate"))
                && wait.isMet(read(action, wait), live -> new WorkloadStatus(live).isComplete())) {
            return Poll.DONE;
        }
        if (HOPELESS.matcher(result.err()).find()) {
            throw outcomes.failure(action, result);
        }
        if (wait instanceof Wait.Deleted) {
            return Poll.pending(terminating(action, wait));
        }
        return Poll.pending(
                waiter.poll(List.of(workload), watched, status -> false).status());
    }

    /** The owner of the objects may be gone, so they are counted themselves. */
    private String terminating(Action action, Wait wait) {
        try {
            return read(action, wait).size() + " still terminating";
        } catch (UnusableInputException unreadable) {
            return String.valueOf(unreadable.getMessage());
        }
    }

    private List<String> activeJobs(Action action, String cronJob) {
        return kube.get(action.namespace(), "cronjob/" + cronJob).stream()
                .flatMap(live -> Nodes.maps(live.root(), "status", "active").stream())
                .map(job -> Nodes.text(job, "name"))
                .toList();
    }

    private static Poll idle(List<String> jobs) {
        return jobs.isEmpty() ? Poll.DONE : Poll.pending("job/" + jobs.getFirst() + ": running");
    }

    private Poll terminated(Action action, ActionKind.AwaitTerminated pods) {
        long left = kube.get(action.namespace(), "pods", pods.selector()).stream()
                .filter(SetPods::isTerminating)
                .count();
        return left == 0 ? Poll.DONE : Poll.pending(Counts.of(left, "pod") + " still terminating");
    }

    public Poll capacity(Action action, ActionKind.AwaitCapacity capacity) {
        Kube.Result result = kube.run(Kube.QUICK, "", Kube.in(action.namespace(), capacity.arguments()));
        long grown = result.out()
                .lines()
                .filter(line -> {
                    BigDecimal size = Quantities.parse(line.strip());
                    return size != null && size.compareTo(capacity.bytes()) >= 0;
                })
                .count();
        int all = capacity.claims().size();
        return new Poll(grown == all, grown + "/" + all + " PVCs have the new size");
    }
}
