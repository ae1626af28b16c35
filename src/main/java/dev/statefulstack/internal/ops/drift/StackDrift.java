package dev.statefulstack.internal.ops.drift;

import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.ops.cluster.DriftItem;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ReconcileRun;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.text.yaml.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How one running stack differs from its declarations.
 *
 * @param resync the CronJob that compares its servers; null if it has none
 * @param time when they were last compared; empty if that is unknown
 * @param ofServers what that comparison has reported
 */
public record StackDrift(
        LiveStack stack, @Nullable Document resync, String time, List<DriftItem> ofServers, List<DriftItem> ofVolumes) {

    static StackDrift of(LiveStack stack, List<Document> objects, @Nullable Kube kube) {
        List<DriftItem> volumes = VolumeDrift.of(stack, objects);
        Document resync = objects.stream()
                .filter(each ->
                        isResync(each) && LiveStacks.id(new Workload(each)).equals(stack.id()))
                .findFirst()
                .orElse(null);
        if (resync == null) {
            return new StackDrift(stack, null, "", List.of(), volumes);
        }
        List<ReconcileRun> runs = ReconcileRun.in(objects).stream()
                .filter(run -> belongsTo(resync, run.pod()))
                .toList();
        // A drain deletes finished pods. An older report cannot stand in for a lost one.
        String lastJob = objects.stream()
                .filter(job -> job.kind().equals("Job") && belongsTo(resync, job) && job.hasCondition("Complete"))
                .map(job -> Nodes.text(job.root(), "metadata", "creationTimestamp"))
                .max(Comparator.naturalOrder())
                .orElse("");
        Optional<ReconcileRun> newest = runs.stream()
                .filter(run -> run.hasReport()
                        && (run.created().compareTo(lastJob) >= 0 || run.began().compareTo(lastJob) >= 0))
                .max(Comparator.comparing(ReconcileRun::began));
        return new StackDrift(
                stack, resync, newest.map(ReconcileRun::began).orElse(""), report(stack, runs, newest, kube), volumes);
    }

    static boolean isResync(Document object) {
        return object.kind().equals("CronJob") && ReconcileRun.reconciles(object);
    }

    /** Returns the values of {@link Labels#NAME} on the pods of the CronJob, and on those of its stack's Job. */
    static List<String> podNames(Document resync) {
        String system = resync.system();
        return List.of(Task.name(system, DesiredState.JOB), Task.name(system, DesiredState.CRON_JOB));
    }

    private static boolean belongsTo(Document resync, Document jobOrPod) {
        Map<String, String> labels = new Workload(jobOrPod).podLabels();
        return jobOrPod.namespace().equals(resync.namespace())
                && labels.getOrDefault(Labels.INSTANCE, "")
                        .equals(new Workload(resync).podLabels().get(Labels.INSTANCE))
                && podNames(resync).contains(labels.getOrDefault(Labels.NAME, ""));
    }

    private static List<DriftItem> report(
            LiveStack stack, List<ReconcileRun> runs, Optional<ReconcileRun> newest, @Nullable Kube kube) {
        List<DriftItem> found = new ArrayList<>();

        newest.ifPresent(run -> found.addAll(run.report(stack.name(), kube)));
        // The Job of an earlier version may keep failing, so only the newest pod counts.
        runs.stream()
                .max(Comparator.comparing(ReconcileRun::created))
                .filter(run -> !run.failure().isEmpty()
                        && run.began().compareTo(newest.map(ReconcileRun::began).orElse("")) > 0)
                .ifPresent(run -> found.add(new DriftItem(
                        true,
                        "the Job that applies the declarations keeps failing: " + run.failure(),
                        "correct the cause in " + run.logCommand())));
        if (newest.isEmpty() && found.isEmpty()) {
            found.add(new DriftItem(
                    false,
                    "it is unknown whether the servers are as declared",
                    "let the reconcile Job finish, or compare again if its pod is gone"));
        }
        return found;
    }

    /** Returns a copy with what the servers say now, unless the report has an error, which has the cause. */
    public StackDrift with(List<DriftItem> present) {
        return hasErrors()
                ? this
                : new StackDrift(
                        stack,
                        resync,
                        time,
                        Stream.concat(ofServers.stream(), present.stream()).toList(),
                        ofVolumes);
    }

    /** Returns the errors, and then the warnings. */
    public List<DriftItem> all() {
        return Stream.concat(ofServers.stream(), ofVolumes.stream())
                .sorted(Comparator.comparing(each -> !each.isError()))
                .toList();
    }

    public boolean hasErrors() {
        return ofServers.stream().anyMatch(DriftItem::isError);
    }

    /** Whether another run of the Job could finish now, and could find that a difference is gone. */
    public boolean isWorthComparingAgain() {
        return !ofServers.isEmpty()
                && stack.sets().stream().allMatch(set -> new WorkloadStatus(set.document()).isHealthy());
    }

    /** Returns each difference with its fix, as lines; empty if there is none. */
    public String text() {
        StringBuilder text = new StringBuilder();
        all().forEach(each ->
                text.append(each.severity() + ": " + stack + ": " + each.what() + "\n  fix: " + each.fix() + "\n"));
        if (resync != null && !ofServers.isEmpty()) {
            text.append("note: " + stack + " is compared at least every hour"
                    + (time.isEmpty() ? "" : ", last at " + time)
                    + ". To compare it now, run apply, or:\n  "
                    + KubectlText.call(resync, "create", "job", "--from=cronjob/" + resync.name(), resync.name())
                    + "-$(date +%s)\n");
        }
        return Printable.text(text.toString());
    }

    /** Returns each difference as a JSON object. */
    public List<Map<String, @Nullable Object>> json() {
        return all().stream()
                .map(each -> Json.object(
                        "namespace",
                        stack.namespace(),
                        "stack",
                        stack.name(),
                        "severity",
                        each.severity(),
                        "what",
                        each.what(),
                        "fix",
                        each.fix()))
                .toList();
    }
}
