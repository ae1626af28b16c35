package dev.statefulstack.internal.ops.status;

import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.model.backup.BackupSchedule;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.Read;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.ops.secrets.PassphraseCopies;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** When a namespace's backups and restore tests last succeeded, according to their CronJobs and Jobs. */
final class BackupRuns {
    private final Read read;
    private final List<Workload> runs;
    private final PassphraseCopies copies;

    BackupRuns(Kube kube, String namespace) {
        // The Jobs of a CronJob need not have its labels.
        read = kube.read(namespace, "cronjobs,jobs");
        runs = read.isUnknown() ? List.of() : Workload.in(read.documents());
        copies = PassphraseCopies.read(
                kube, BackupJobs.cronJobs(runs.stream().map(Workload::document).toList(), BackupPaths.BACKUP));
    }

    /** Reports a failure, an overdue run and a passphrase without a copy too. The purpose is one of {@link BackupPaths}. */
    StatusCell<Instant> lastSuccess(LiveStack stack, String purpose, Instant now, StatusFindings findings) {
        if (read.isUnknown()) {
            findings.unseen.add("the CronJobs and Jobs: " + read.result().problem());
            return StatusCell.unknown();
        }
        Optional<Workload> found = runs.stream()
                .filter(run -> run.document().kind().equals("CronJob")
                        && BackupJobs.purpose(run).equals(purpose)
                        && LiveStacks.id(run).equals(stack.id()))
                .findFirst();
        if (found.isEmpty()) {
            return StatusCell.none();
        }
        Document cronJob = found.get().document();
        Instant success = time(cronJob, "status", "lastSuccessfulTime");
        Instant failure = StackStatus.NEVER;
        for (Document job : jobsOf(found.get(), purpose)) {
            if (job.hasCondition("Complete")) {
                success = later(success, time(job, "status", "completionTime"));
            } else if (job.hasCondition("Failed")) {
                failure = later(failure, time(job, "metadata", "creationTimestamp"));
            }
        }
        if (!stack.isStopped()) {
            String what = purpose.replace('-', ' ');
            int hours = BackupSchedule.Period.ofCron(Nodes.text(cronJob.root(), "spec", "schedule")).overdueHours;
            Instant since = later(success, time(cronJob, "metadata", "creationTimestamp"));
            if (failure.isAfter(success)) {
                findings.problems.add("the last " + what + " has failed");
            } else if (since.plus(Duration.ofHours(hours)).isBefore(now)) {
                findings.problems.add("no " + what + " has succeeded for more than " + hours + " hours");
            }
        }
        if (purpose.equals(BackupPaths.BACKUP)) {
            copies.reminder(found.get()).ifPresent(findings.problems::add);
            copies.unknown(found.get()).ifPresent(findings.unseen::add);
        }
        return StatusCell.of(success);
    }

    /** The first backup is a Job of its own. */
    private List<Document> jobsOf(Workload cronJob, String purpose) {
        String first = LiveStacks.id(cronJob);
        return runs.stream()
                .filter(run -> run.document().kind().equals("Job"))
                .filter(job -> BackupJobs.purpose(job).equals(BackupPaths.FIRST_BACKUP)
                        ? purpose.equals(BackupPaths.BACKUP)
                                && LiveStacks.id(job).equals(first)
                        : Nodes.maps(job.document().root(), "metadata", "ownerReferences").stream()
                                .anyMatch(owner -> Nodes.text(owner, "name").equals(cronJob.name())))
                .map(Workload::document)
                .toList();
    }

    private static Instant time(Document object, String... path) {
        String text = Nodes.text(object.root(), path);
        return text.isEmpty() ? StackStatus.NEVER : Instant.parse(text);
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
