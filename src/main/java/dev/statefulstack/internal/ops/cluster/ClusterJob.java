package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The life cycle of a Job that a command runs: create it, wait for it, read its log, and delete it. */
public record ClusterJob(Kube kube, Timer timer, Waiter waiter, String namespace, String name) {
    /** A pod that has not started by then probably lacks a Secret or an image. */
    private static final Duration START = Duration.ofMinutes(5);

    /** Returns kubectl's result, with the output that the options select. Only a later read shows that the Job exists. */
    public Kube.Result create(MapNode manifest, String... options) {
        return call(YamlWriter.write(List.of(manifest)), List.of("create", "-f", "-"), options);
    }

    /** Like {@link #create}, from the template of a CronJob. */
    public Kube.Result createFrom(String cronJob, String... options) {
        return call("", List.of("create", "job", name, "--from=cronjob/" + cronJob), options);
    }

    /** Returns the Job, or nothing if it is absent. Throws if that is unknown. */
    public List<Document> get() {
        return kube.get(namespace, toString());
    }

    /** Waits until the Job has completed or failed; null if it has disappeared. It can give up if no pod starts in five minutes. */
    public @Nullable WorkloadStatus await(Duration timeout, boolean limitsStart) {
        Duration start = timer.now();
        AtomicBoolean awaitsStart = new AtomicBoolean(limitsStart);
        JobWatch watch = new JobWatch(kube, timer);
        List<WorkloadStatus> last = new ArrayList<>();
        waiter.until(timeout, List.of(namespace), () -> {
            Read read = kube.read(namespace, toString());
            if (read.isUnknown() && !read.result().isForbidden()) {
                return Waiter.Poll.pending(
                        "kubectl cannot read " + this + ": " + read.result().problem());
            }
            waiter.workOn(read.documents());
            last.clear();
            read.documents().forEach(live -> last.add(new WorkloadStatus(live)));
            if (last.isEmpty()
                    || last.getFirst().isComplete()
                    || last.getFirst().hasFailed()) {
                return Waiter.Poll.DONE;
            }
            if (awaitsStart.get() && timer.hasPassed(START, start)) {
                awaitsStart.set(!checkStart());
            }
            return Waiter.Poll.pending(last.getFirst() + watch.notes(last));
        });
        return last.isEmpty() ? null : last.getFirst();
    }

    /** Returns whether a pod has started, and throws if it is certain that none has. */
    private boolean checkStart() {
        Read started = kube.readAs(
                "name", namespace, "pods", "-l", "job-name=" + name, "--field-selector=status.phase!=Pending");
        if (!started.isAbsent()) {
            return started.isFound();
        }
        Read events = kube.readAs(
                "custom-columns=:.involvedObject.name,:.message", namespace, "events", "--field-selector=type=Warning");
        throw StoppedException.failed("the Job " + name + " does not start"
                + (events.isFound() ? events.text() : "")
                        .lines()
                        .filter(line -> line.startsWith(name))
                        .map(line -> "\n" + line)
                        .collect(Collectors.joining()));
    }

    /** Returns the log of the finished Job; for a failed one without a log, the reason. */
    public String log(WorkloadStatus status, String... options) {
        String log = call("", List.of("logs", toString()), options).out();
        return log.isBlank() && status.hasFailed() ? status.failure() : log;
    }

    /** Deletes the Job and all that it owns, or throws. To await its pods, kubectl needs {@code list} and {@code watch} for Jobs. */
    public void delete(boolean awaitsPods) {
        String mode = awaitsPods ? "--cascade=foreground" : "--wait=false";
        String job = toString();
        kube.write("delete " + job, () -> get().isEmpty(), namespace, "", "delete", job, mode, "--ignore-not-found");
    }

    /** Tries twice to {@link #delete} a Job with a deadline and a TTL. A failure is ignored, so it hides no earlier one. */
    public void discard(boolean awaitsPods) {
        for (int tries = 0; tries < 2; tries++) {
            try {
                delete(awaitsPods);
                return;
            } catch (StoppedException | UnusableInputException _) {
                // Kubernetes deletes the Job after its TTL.
            }
        }
    }

    private Kube.Result call(String input, List<String> words, String... options) {
        return kube.run(Kube.QUICK, input, Kube.in(namespace, Lists.concat(words, List.of(options))));
    }

    @Override
    public String toString() {
        return "job/" + name;
    }
}
