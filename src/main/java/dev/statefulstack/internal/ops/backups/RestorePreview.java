package dev.statefulstack.internal.ops.backups;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.check.Printable;
import dev.statefulstack.internal.model.manifest.BackupJobs;
import dev.statefulstack.internal.model.manifest.BackupSettingsFile;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.StoppedWorkloads;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.Read;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells what the restores of some manifests will bring back. A temporary Job reads each source, and chooses the backup with the code of
 * the restore. A source that cannot be read is a warning, so that it never blocks a recovery.
 */
@Internal
public final class RestorePreview {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private RestorePreview() {}

    /**
     * Prints a paragraph for each stack that is about to be restored.
     *
     * @param live the objects that the cluster has of these stacks
     */
    public static void print(List<Document> manifests, List<Document> live, Cluster cluster, PrintStream out) {
        Map<String, Workload> readers = new TreeMap<>();
        for (Workload workload : Workload.in(manifests)) {
            if (BackupJobs.restores(workload)) {
                readers.merge(
                        workload.document().stackId(), workload, (one, other) -> one.isStatefulSet() ? other : one);
            }
        }
        readers.forEach((stack, reader) -> {
            List<Document> own = ofStack(stack, manifests);
            if (!StoppedWorkloads.areIn(manifests, stack) && isPending(own, ofStack(stack, live))) {
                String name = reader.namespace() + "/" + reader.document().stack();
                out.println(Printable.line("Reading the backups for " + name + " with a temporary Job."));
                out.flush();
                StoreJobs jobs =
                        new StoreJobs(reader, manifests, cluster, TIMEOUT, new ProgressLog(out, cluster.timer()));
                out.print(Printable.text(text(name, jobs, settings(own)) + existingVolumes(own, cluster.kube())));
            }
        });
    }

    /** Whether the stack is new, or its restore has not succeeded and gets another source. */
    private static boolean isPending(List<Document> manifests, List<Document> live) {
        List<Workload> sets = Workload.statefulSetsIn(live);
        boolean isUnfinished = sets.stream().allMatch(set -> new WorkloadStatus(set.document()).ready() == 0)
                || Workload.in(live).stream()
                        .anyMatch(job -> job.document().kind().equals("Job")
                                && BackupJobs.restores(job)
                                && !new WorkloadStatus(job.document()).isComplete());
        return sets.isEmpty()
                || (isUnfinished
                        && !settings(manifests).restore().equals(settings(live).restore()));
    }

    private static String text(String stack, StoreJobs jobs, BackupSettingsFile settings) {
        Backups.Result log;
        try {
            log = jobs.list(ListJob.Store.SOURCE);
        } catch (UnusableInputException e) {
            log = new Backups.Result(false, String.valueOf(e.getMessage()));
        }
        List<String> source = settings.sourceStack();
        BackupList list = BackupList.parse(source.get(0), source.get(1), log.text());
        BackupList.Entry chosen = list.chosen();
        if (log.isSuccess() && chosen != null) {
            return RestoreText.of(stack, list, chosen, settings.restoreTime());
        }
        return "warning: it is unknown up to which time " + stack
                + " is restored, and whether the bucket has later data\n  cause: "
                + (log.isSuccess() ? "the Job has named no backup" : log.problem()) + "\n";
    }

    /** A restore never overwrites data, so volumes that have outlived their StatefulSet defeat it. */
    private static String existingVolumes(List<Document> manifests, Kube kube) {
        List<Workload> sets = Workload.statefulSetsIn(manifests);
        String[] claims = sets.stream()
                .flatMap(set -> set.pods().stream().flatMap(pod -> set.claimsOf(pod).stream()))
                .map(claim -> "pvc/" + claim)
                .toArray(String[]::new);
        if (claims.length == 0) {
            return "";
        }
        Read read = kube.readAs("name", sets.getFirst().namespace(), claims);
        return read.isAbsent()
                ? ""
                : "  warning: " + (read.isFound() ? "the stack already has PVCs" : "the stack's PVCs cannot be read")
                        + ". If they have data, it stays, and nothing is restored\n";
    }

    private static List<Document> ofStack(String stack, List<Document> documents) {
        return documents.stream().filter(each -> each.stackId().equals(stack)).toList();
    }

    private static BackupSettingsFile settings(List<Document> documents) {
        return documents.stream()
                .map(BackupSettingsFile::in)
                .filter(file -> !file.restore().isEmpty())
                .findFirst()
                .orElse(new BackupSettingsFile(""));
    }
}
