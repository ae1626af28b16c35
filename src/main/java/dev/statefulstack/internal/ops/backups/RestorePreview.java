package dev.statefulstack.internal.ops.backups;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.BackupSettingsFile;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.StoppedWorkloads;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.Read;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.stored.BackupLine;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells what the restores of some manifests will bring back. A temporary Job reads each source, and chooses the backup with the code of
 * the restore.
 *
 * <p>A stack that restores its own backups takes the place of the original, so its clients lose whatever the restore leaves out. That
 * needs {@link #LATER_DATA}, also if the source cannot be read. A copy under another name gets only a warning.
 */
public final class RestorePreview {
    /** The value of {@code --accept-risk}. */
    static final String LATER_DATA = "restore-leaves-later-data";

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** @param isLatest whether the source certainly has no later data */
    private record ExpectedRestore(String text, boolean isLatest) {}

    private RestorePreview() {}

    /**
     * Prints a paragraph for each stack that is about to be restored.
     *
     * @param live the objects that the cluster has of these stacks
     * @throws StoppedException if one of them needs a risk that the user has not accepted
     */
    public static void check(
            List<Document> manifests,
            List<Document> live,
            List<String> acceptedRisks,
            Cluster cluster,
            PrintStream out) {
        Map<String, Workload> readers = new TreeMap<>();
        for (Workload workload : Workload.in(manifests)) {
            if (BackupJobs.restores(workload)) {
                readers.merge(
                        workload.document().stackId(), workload, (one, other) -> one.isStatefulSet() ? other : one);
            }
        }
        List<String> losing = new ArrayList<>();
        readers.forEach((stack, reader) -> {
            List<Document> own = ofStack(stack, manifests);
            if (!StoppedWorkloads.areIn(manifests, stack) && isPending(own, ofStack(stack, live))) {
                String name = reader.namespace() + "/" + reader.document().stack();
                out.println(Printable.line("Reading the backups for " + name + " with a temporary Job."));
                out.flush();
                StoreJobs jobs =
                        new StoreJobs(reader, manifests, cluster, TIMEOUT, new ProgressLog(out, cluster.timer()));
                BackupSettingsFile settings = settings(own);
                ExpectedRestore outcome = read(name, jobs, settings);
                out.print(Printable.text(outcome.text() + existingVolumes(own, cluster.kube())));
                if (!outcome.isLatest()
                        && String.join("/", settings.sourceStack()).equals(name)) {
                    losing.add(name);
                }
            }
        });
        if (!losing.isEmpty() && !acceptedRisks.contains(LATER_DATA)) {
            out.flush();
            throw StoppedException.failed("nothing was changed, because the restore of " + String.join(", ", losing)
                    + " may leave later data behind; see above"
                    + "\n  why: under its own name, the restored stack replaces the original, and its clients continue without that data"
                    + "\n  fix: restore the latest data, or a copy under another name. To go back in time, or if the bucket cannot be"
                    + " listed, add --accept-risk " + LATER_DATA);
        }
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

    private static ExpectedRestore read(String stack, StoreJobs jobs, BackupSettingsFile settings) {
        Backups.JobResult log;
        try {
            log = jobs.list(ListJob.Store.SOURCE);
        } catch (UnusableInputException e) {
            log = new Backups.JobResult(false, String.valueOf(e.getMessage()));
        }
        List<String> source = settings.sourceStack();
        BackupList list = BackupList.parse(source.get(0), source.get(1), log.text());
        BackupLine chosen = list.chosen();
        if (log.isSuccess() && chosen != null) {
            return new ExpectedRestore(
                    RestoreText.of(stack, list, chosen, settings.restoreTime()),
                    RestoreText.isLatest(list, chosen, settings.restoreTime()));
        }
        return new ExpectedRestore(
                "warning: it is unknown up to which time " + stack
                        + " is restored, and whether the bucket has later data\n  cause: "
                        + (log.isSuccess() ? "the Job has named no backup" : log.problem()) + "\n",
                false);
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
