package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Polls until a condition holds. The timeout restarts with each status that is new, so a long rollout needs no long timeout. */
public final class Waiter {
    public static final Duration POLL = Duration.ofSeconds(3);

    /** Nobody should watch a pod that cannot start until the timeout, without being told why. */
    private static final Duration SUSPICIOUS = Duration.ofMinutes(3);

    /** A measurement runs programs in pods, so it is rarer than a poll. */
    private static final Duration MEASURING = Duration.ofSeconds(20);

    /** How long a wait stands still before the first look at its pods. Later looks are as rare as measurements. */
    private static final Duration STALLED = Duration.ofSeconds(6);

    /** The status omits the error: one with a time in it would count as progress. */
    private static final String NO_ANSWER = "no answer yet";

    public record Poll(boolean isDone, String status) {
        public static final Poll DONE = new Poll(true, "");

        public static Poll pending(String status) {
            return new Poll(false, status);
        }
    }

    private final Set<String> expired = new HashSet<>();
    private final JobWatch jobs;
    private final Kube kube;
    private final Timer timer;
    private final ProgressLog log;
    private final Consumer<String> doctor;
    private List<Document> subjects = List.of();
    private Supplier<String> meter = () -> "";
    private Function<List<Document>, List<String>> obstacles = _ -> List.of();

    /** @param doctor prints the diagnosis of a namespace */
    public Waiter(Kube kube, Timer timer, ProgressLog log, Consumer<String> doctor) {
        this.kube = kube;
        this.timer = timer;
        this.log = log;
        this.doctor = doctor;
        jobs = new JobWatch(kube, timer);
    }

    /** From now on, a wait that stands still prints the lines that this function has about its {@linkplain #workOn objects}. */
    public void explainWith(Function<List<Document>, List<String>> explanation) {
        obstacles = explanation;
    }

    /**
     * From now on, asks the meter whenever a wait's status stands still.
     *
     * @param next returns what has advanced since its last call, which counts as progress; empty for nothing. It may quote a server
     */
    public void measure(Supplier<String> next) {
        meter = next;
    }

    /** Like {@link #measure}, for the waits of some work only. */
    public void measuring(Supplier<String> next, Runnable work) {
        Supplier<String> former = meter;
        meter = next;
        try {
            work.run();
        } finally {
            meter = former;
        }
    }

    /** Polls until the condition holds. A read that fails is repeated, unless the user lacks the permission. */
    public void until(Duration timeout, List<String> namespaces, Supplier<Poll> condition) {
        Set<String> seen = new HashSet<>();
        Duration since = timer.now();
        Duration measured = since;
        Duration nextLook = since.plus(STALLED);
        Duration period = Collections.min(List.of(MEASURING, timeout.dividedBy(3)));
        String reading = "";
        boolean isDiagnosed = false;
        while (true) {
            Poll poll = look(condition, !seen.contains(NO_ANSWER));
            boolean isProgress = seen.add(poll.status());
            if (isProgress || poll.isDone()) {
                reading = "";
                measured = timer.now();
            } else if (timer.hasPassed(period, measured)) {
                String advance = log.redacted(meter.get());
                isProgress = !advance.isEmpty();
                reading = isProgress ? "; " + advance : reading;
                measured = timer.now();
            }
            if (!poll.status().isEmpty()) {
                log.status(poll.status() + reading);
            }
            if (poll.isDone()) {
                log.endStatus();
                return;
            }
            if (!isProgress && timer.now().compareTo(nextLook) >= 0) {
                obstacles.apply(subjects).forEach(log::line);
                nextLook = timer.now().plus(MEASURING);
            }
            if (isProgress) {
                since = timer.now();
                nextLook = since.plus(STALLED);
            } else if (timer.hasPassed(timeout, since)) {
                throw StoppedException.failedIn(
                        namespaces, "no progress for " + timeout.toSeconds() + " s: " + poll.status());
            } else if (!isDiagnosed && timer.hasPassed(SUSPICIOUS, since)) {
                isDiagnosed = true;
                log.line("no progress for " + SUSPICIOUS.toMinutes() + " minutes; still waiting");
                namespaces.forEach(doctor);
            }
            timer.sleep(POLL);
        }
    }

    private Poll look(Supplier<Poll> condition, boolean showsError) {
        try {
            return condition.get();
        } catch (UnusableInputException unknown) {
            String message = String.valueOf(unknown.getMessage());
            if (message.contains("(Forbidden)")) {
                throw unknown;
            }
            if (showsError) {
                message.lines().forEach(log::line);
            }
            return Poll.pending(NO_ANSWER);
        }
    }

    /** Sets the objects that the current work is about. A wait for workloads narrows them to those that it still waits for. */
    public void workOn(List<Document> objects) {
        subjects = List.copyOf(objects);
    }

    /** Returns the stacks to diagnose if that work fails or stalls; empty if they are unknown. */
    public List<String> stacksIn(String namespace) {
        return subjects.stream()
                .filter(each -> namespace.isEmpty() || each.namespace().equals(namespace))
                .filter(each -> each.isGenerated() || each.kind().equals("StatefulSet"))
                .map(Document::stack)
                .distinct()
                .toList();
    }

    /** Waits until all these workloads pass the test. */
    public void untilAll(Duration timeout, List<Document> workloads, Predicate<WorkloadStatus> test) {
        untilAll(timeout, workloads, List.of(), test);
    }

    /** The same, but the pods of the watched workloads are shown too, and count as progress. */
    public void untilAll(
            Duration timeout, List<Document> workloads, List<Document> watched, Predicate<WorkloadStatus> test) {
        List<String> namespaces =
                workloads.stream().map(Document::namespace).distinct().toList();
        until(timeout, namespaces, () -> poll(workloads, watched, test));
    }

    /** Returns the Job of this name, which need not exist. */
    public ClusterJob job(String namespace, String name) {
        return new ClusterJob(kube, timer, this, namespace, name);
    }

    /**
     * One look at the workloads. An API server that does not answer is no reason to give up.
     *
     * @param watched are only shown, as far as they exist
     */
    public Poll poll(List<Document> workloads, List<Document> watched, Predicate<WorkloadStatus> test) {
        List<WorkloadStatus> statuses;
        try {
            statuses =
                    statuses(Stream.concat(watched.stream(), workloads.stream()).toList());
        } catch (UnusableInputException unreadable) {
            return Poll.pending(String.valueOf(unreadable.getMessage()));
        }
        List<String> absent = new ArrayList<>();
        Set<String> found = new HashSet<>();
        List<Document> pending = new ArrayList<>();
        for (WorkloadStatus status : statuses) {
            if (workloads.stream().noneMatch(workload -> isSame(workload, status.live()))) {
                continue;
            }
            if (status.hasFailed()) {
                Document job = status.live();
                workOn(List.of(job));
                throw StoppedException.failedIn(List.of(job.namespace()), job + " has failed. " + repair(job));
            }
            found.add(WorkloadStatus.resource(status.live()));
            if (!test.test(status)) {
                pending.add(status.live());
            }
        }
        workOn(pending.isEmpty() ? workloads : pending);
        for (Document workload : workloads) {
            if (found.contains(WorkloadStatus.resource(workload))) {
                continue;
            }
            if (!workload.kind().equals("Job")) {
                absent.add(WorkloadStatus.resource(workload));
            } else if (!WorkloadStatus.hasTtl(workload)) {
                throw StoppedException.failed(workload + " was deleted before it was seen to complete");
            } else if (expired.add(workload.toString())) {
                // Failing here would make a Job with a short TTL impossible to apply.
                log.line("warning: " + workload + " is gone. It has a TTL, so its result is unknown");
            }
        }
        String readiness = ReadinessLine.of(statuses) + jobs.notes(statuses);
        return absent.isEmpty()
                ? new Poll(pending.isEmpty(), readiness)
                : Poll.pending(
                        readiness + (readiness.isEmpty() ? "" : "; ") + "not found: " + String.join(", ", absent));
    }

    /** With {@code OnFailure}, the pod is deleted at the backoff limit. Source: Kubernetes documentation, Jobs, pod backoff failure policy. */
    private static String repair(Document job) {
        String logs = "kubectl -n " + job.namespace() + " logs job/" + job.name();
        return Nodes.text(job.root(), "spec", "template", "spec", "restartPolicy")
                        .equals("OnFailure")
                ? "Kubernetes has deleted its pod with the log\n  fix: delete the Job so that apply creates it again, and meanwhile read "
                        + logs
                : "Its pods have the cause\n  fix: read " + logs
                        + ", and delete the Job so that apply creates it again";
    }

    /** A manifest without a namespace is in that of the context. */
    private static boolean isSame(Document manifest, Document live) {
        return manifest.name().equals(live.name())
                && manifest.kind().equals(live.kind())
                && (manifest.namespace().isEmpty() || manifest.namespace().equals(live.namespace()));
    }

    /** Of those that exist. */
    public List<WorkloadStatus> statuses(List<Document> workloads) {
        Map<String, Set<String>> byNamespace = new LinkedHashMap<>();
        workloads.forEach(workload -> byNamespace
                .computeIfAbsent(workload.namespace(), namespace -> new LinkedHashSet<>())
                .add(WorkloadStatus.resource(workload)));
        List<WorkloadStatus> statuses = new ArrayList<>();
        byNamespace.forEach((namespace, names) -> kube.get(namespace, names.toArray(String[]::new))
                .forEach(live -> statuses.add(new WorkloadStatus(live))));
        return statuses;
    }
}
