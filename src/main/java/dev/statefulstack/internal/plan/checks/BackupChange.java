package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.BackupLocation;
import dev.statefulstack.internal.manifest.BackupSettingsFile;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.model.backup.BackupSchedule;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Wait;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Reports changes of a stack's backups, and takes a backup before a change that risks its data. */
public final class BackupChange {
    private static final Rule REMOVED =
            Rule.warning("backup-removed", "later changes of the data cannot be restored", "statefulstack");

    private static final Rule EXISTING =
            Rule.warning("restore-into-running-cluster", "a restore never overwrites data", "statefulstack");

    private static final Rule FIRST =
            Rule.info("backup-before-change", "the last scheduled backup lacks the newest data", "statefulstack");

    private static final Rule MOVED = Rule.warning(
            "backup-location-changed",
            "the new location has no backup yet, and those in the old one are no longer listed, tested or expired",
            "statefulstack");

    private static final Rule FEWER = Rule.warning(
            "backup-keep-lowered",
            "the next restore test that passes deletes the older backups for good",
            "statefulstack");

    private record Risk(Pair object, String why) {}

    private final Versions versions;
    private final Verdicts verdicts;

    private BackupChange(Versions versions, Verdicts verdicts) {
        this.versions = versions;
        this.verdicts = verdicts;
    }

    /**
     * Reads the other verdicts, so it runs last.
     *
     * @param isLive whether {@code apply} would run the steps
     */
    public static void check(Versions versions, boolean isLive, Verdicts verdicts) {
        BackupChange change = new BackupChange(versions, verdicts);
        Set<String> running = new HashSet<>();
        versions.sets().forEach(set -> running.add(set.after().document().stackId()));
        Set<String> restored = new HashSet<>();
        for (Pair pair : versions.pairs()) {
            Document before = pair.before();
            if (before != null && restores(before)) {
                restored.add(before.stackId());
            }
        }
        for (Pair pair : versions.pairs()) {
            Document before = pair.before();
            Document after = pair.after();
            if (before != null
                    && before.kind().equals("CronJob")
                    && BackupJobs.purpose(new Workload(before)).equals(BackupPaths.BACKUP)) {
                if (after == null && running.contains(before.stackId())) {
                    verdicts.add(
                            isLive ? Effect.AT_RISK : Effect.IN_PLACE,
                            REMOVED,
                            pair.spot(),
                            "the stack takes no more backups; those in the store stay",
                            "keep .backup(...), unless this is intended");
                }
                change.backUpFirst(before);
                if (after != null) {
                    change.checkSettings(after);
                }
            } else if (after != null
                    && running.contains(after.stackId())
                    && restores(after)
                    && restored.add(after.stackId())) {
                verdicts.add(
                        Effect.IGNORED,
                        EXISTING,
                        pair.spot(),
                        "the stack exists, so the backup is restored only if all its volumes are empty",
                        "if the stack waits for this restore, run statefulstack apply, or delete its pods after kubectl apply."
                                + " If it has data, restore into a stack with a new name, or first uninstall this one with its volumes");
            }
        }
    }

    static boolean restores(Document document) {
        return BackupJobs.restores(new Workload(document));
    }

    private void checkSettings(Document cronJob) {
        String name = BackupSettingsFile.configMapOf(new Workload(cronJob));
        for (Document scripts : versions.after().named(cronJob.namespace(), name)) {
            Pair pair = versions.pairOf(scripts);
            if (pair.kind().equals("ConfigMap") && pair.before() != null) {
                checkSettings(cronJob, pair, BackupSettingsFile.in(pair.before()), BackupSettingsFile.in(scripts));
            }
        }
    }

    private void checkSettings(Document cronJob, Pair scripts, BackupSettingsFile old, BackupSettingsFile now) {
        BackupLocation from =
                new Workload(Objects.requireNonNull(versions.pairOf(cronJob).before())).backup(old);
        BackupLocation to = new Workload(cronJob).backup(now);
        if (from == null || to == null) {
            return;
        }
        Spot spot = scripts.spot("data", BackupPaths.SETTINGS);
        if (!from.place().equals(to.place())) {
            List<Action> commands = new ArrayList<>(firstBackupEnds(cronJob));
            commands.addAll(Actions.runOnce(cronJob, "-new-location"));
            verdicts.add(
                    Effect.AT_RISK,
                    MOVED,
                    spot,
                    "the backups move from " + from.place() + " to " + to.place(),
                    Fix.of("keep the location, unless you mean to move the backups")
                            .partOf(ProcedureKind.BACKUP_LOCATION)
                            .after(
                                    "backup-in-new-location",
                                    "Take the first backup in the new location, once the manifests are in the cluster.",
                                    commands)
                            .keepingRisk());
        }
        checkRetention(spot, Objects.requireNonNull(versions.pairOf(cronJob).before()), old, now);
    }

    /** Counts the backups that each retention keeps of those on the former schedule. */
    private void checkRetention(Spot spot, Document cronJob, BackupSettingsFile old, BackupSettingsFile now) {
        int hours = BackupSchedule.Period.ofCron(Nodes.text(cronJob.root(), "spec", "schedule")).hours;
        ToLongFunction<BackupSettingsFile> kept = file -> Math.max(file.keep(), file.keepDays() * 24L / hours + 1);
        if (kept.applyAsLong(now) >= kept.applyAsLong(old)) {
            return;
        }
        boolean hasDays = old.keepDays() > 0 || now.keepDays() > 0;
        verdicts.add(
                Effect.AT_RISK,
                FEWER,
                spot,
                "the number of backups to keep falls from " + (hasDays ? "about " : "") + kept.applyAsLong(old) + " to "
                        + kept.applyAsLong(now),
                "set " + (kept.applyAsLong(old) > old.keep() ? ".keepDays(" + old.keepDays() : ".keep(" + old.keep())
                        + "), unless nobody needs the older backups");
    }

    /** The Job of the first backup creates the catalog. It takes no backup if the stack returns to a location that has some. */
    private List<Action> firstBackupEnds(Document cronJob) {
        return Workload.in(versions.after().ofStack(cronJob.stackId())).stream()
                .filter(job -> BackupJobs.purpose(job).equals(BackupPaths.FIRST_BACKUP))
                .map(Workload::document)
                .filter(job -> job.kind().equals("Job"))
                .filter(job -> !Nodes.text(job.root(), "spec", "suspend").equals("true"))
                .map(job -> new Action(new Wait.JobComplete(job.name(), true), job))
                .toList();
    }

    private void backUpFirst(Document cronJob) {
        Risk risk = risk(cronJob.stackId());
        if (risk == null) {
            return;
        }
        boolean isAllowed =
                Nodes.find(risk.object().document().root(), "metadata", "annotations", Document.ALLOW + FIRST.id())
                        != null;
        if (!isAllowed) {
            verdicts.of(cronJob.stackId()).forEach(other -> other.remedy().dropManualBackup());
        }
        verdicts.add(
                Effect.IN_PLACE,
                FIRST,
                risk.object().spot(),
                risk.why(),
                isAllowed
                        ? Fix.steps()
                        : Fix.steps().first("backup", "Take a backup.", Actions.runOnce(cronJob, "-before-change")));
    }

    /** Returns null if the change does not risk the data of the stack. */
    private @Nullable Risk risk(String stack) {
        for (Verdict verdict : verdicts.of(stack)) {
            Document document = verdict.spot().object().document();
            if (document.kind().matches("StatefulSet|PersistentVolumeClaim")
                    && verdict.remedy().isIrreversible()) {
                return new Risk(verdict.spot().object(), "a step deletes data, or ends the possibility of a rollback");
            }
        }
        for (StatefulSetPair set : versions.setsOf(stack)) {
            if (!set.after().claimTemplates().isEmpty() && !series(set.before()).equals(series(set.after()))) {
                return new Risk(set.pair(), "the new version may write files that the old one cannot read");
            }
        }
        return null;
    }

    /** A patch release keeps the format, and may be the fix for servers that cannot be backed up. */
    private String series(Workload set) {
        Version version = versions.serverVersion(set);
        return version == null ? "" : version.major() + "." + version.minor();
    }
}
