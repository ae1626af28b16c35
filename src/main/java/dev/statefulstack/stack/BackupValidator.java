package dev.statefulstack.stack;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.BackupGap;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.backup.BackupRetention;
import dev.statefulstack.internal.model.backup.BackupSchedule;
import dev.statefulstack.internal.model.backup.BackupSettings;
import dev.statefulstack.internal.model.backup.BackupStore;
import dev.statefulstack.internal.model.backup.RestoreSettings;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.plan.Env;
import org.jspecify.annotations.Nullable;

/** Validates {@code backup} and {@code restoredFrom}. Their values reach scripts, URLs and JSON, so each has a narrow grammar. */
final class BackupValidator extends ChecksBase {

    private static final Rule STORE = Rule.warning(
            "backup-store-unusual", "the backup or the restore most likely cannot reach the bucket", "statefulstack");

    private static final Rule NOT_ENCRYPTED = Rule.error(
            "backup-not-encrypted",
            "unless the store encrypts at rest, whoever gets its disks can read all data",
            "statefulstack");

    private static final int MOST_DAYS = 36_500;

    private static final String TIME =
            "2[0-9]{3}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9]Z";

    private final ServerBase<?> server;

    private BackupValidator(ServerBase<?> server, Settings settings, Report report) {
        super(settings, report);
        this.server = server;
    }

    static void check(StackBase<?> stack, Settings settings, Report report) {
        if (!(stack instanceof ServerBase<?> server)) {
            return;
        }
        BackupValidator validator = new BackupValidator(server, settings, report);
        validator.checkStartsEmpty();
        if (settings.backupOrRestoreSetting() == null) {
            return;
        }
        BackupGap gap = server.backupGap(settings);
        BackupSettings backup = settings.backup();
        RestoreSettings restore = settings.restore();
        Setting<?> call = settings.options().setting(CommonOptions.BACKUP);
        if (call != null && backup != null && validator.isPossible(call, gap)) {
            validator.backup(call, backup);
        }
        call = settings.options().setting(CommonOptions.RESTORE);
        if (call != null && restore != null && validator.isPossible(call, gap)) {
            validator.restore(call, restore, server.archivesLog());
        }
    }

    private void checkStartsEmpty() {
        Setting<?> call = settings.options().setting(CommonOptions.STARTS_EMPTY);
        if (call == null || !settings.startsEmpty() || settings.isDevelopment()) {
            return;
        }
        if (server.forbidsBootstrap(settings) && settings.restore() == null) {
            add(
                    NO_EFFECT,
                    call,
                    "members without data never form a cluster after .bootstrapped() or .takesOver(...)",
                    "remove that call until the new cluster runs. If it does, remove .startsEmpty()");
            return;
        }
        if (call.isShared()) {
            return;
        }
        BackupGap gap = server.backupGap(settings);
        if (settings.restore() != null) {
            add(NO_EFFECT, call, "the stack is restored from a backup", "remove .startsEmpty(), or the restore");
        } else if (settings.backup() == null || (gap != null && gap.isTotal())) {
            add(NO_EFFECT, call, "a stack without backups never waits for a restore", "remove .startsEmpty()");
        }
    }

    private boolean isPossible(Setting<?> call, @Nullable BackupGap gap) {
        if (gap == null || !gap.isTotal()) {
            return true;
        }
        if (!call.isShared()) {
            add(BACKUP_ILLEGAL, call, gap.what(), "remove the call, or " + gap.fix());
        }
        return false;
    }

    private void backup(Setting<?> call, BackupSettings backup) {
        store(call, backup.store());
        if (!server.encryptsBackups()
                && backup.store().check().stream().noneMatch(BackupStore.Remark::isError)
                && !backup.store().isKnownToEncrypt()) {
            add(
                    NOT_ENCRYPTED,
                    call,
                    "the passphrase does not encrypt this system's backups, and the store is not known to",
                    "enable encryption for the bucket, and then call .allow(\"" + NOT_ENCRYPTED.id()
                            + "\", reason) on this stack");
        }
        BackupRetention retention = backup.retention();
        if (retention.count() < 1) {
            add(BACKUP_ILLEGAL, call, "keep(" + retention.count() + ") would leave no backup", "call .keep(1) or more");
        }
        if (retention.keepDays() != null && (retention.days() < 1 || retention.days() > MOST_DAYS)) {
            add(
                    BACKUP_ILLEGAL,
                    call,
                    "backups cannot be kept for " + retention.days() + " days",
                    "call .keepDays with 1 to " + MOST_DAYS);
        }
        int hour = backup.schedule().hour();
        if (hour < 0 || hour > 23) {
            add(BACKUP_ILLEGAL, call, hour + " is no hour of the day", "call .atHour with 0 to 23, in UTC");
        }
        if (backup.isDifferential() && backup.schedule().period() == BackupSchedule.Period.WEEK) {
            add(NO_EFFECT, call, "every weekly backup is a full one", "call .daily(), or remove .differential()");
        }
    }

    private void restore(Setting<?> call, RestoreSettings restore, boolean archivesLog) {
        store(call, restore.store());
        String time = restore.time();
        String history = restore.history();
        if (!Names.isLabel(restore.namespace()) || !Names.isLabel(restore.name())) {
            add(
                    BACKUP_ILLEGAL,
                    call,
                    "no stack can have this namespace and name",
                    "name the stack that took the backups, such as store.of(\"shop\", \"db\")");
        }
        if (time == null && !(restore.isToTheEnd() && archivesLog)) {
            add(
                    BACKUP_ILLEGAL,
                    call,
                    restore.isToTheEnd()
                            ? "this system archives no log that toTheEnd() could replay"
                            : "the restore has no time, and members could choose different backups",
                    "add .at(time) with a time that statefulstack backups lists"
                            + (archivesLog ? ", or .toTheEnd()" : ""));
        } else if (time != null && !isTime(time)) {
            add(
                    BACKUP_ILLEGAL,
                    call,
                    "'" + time + "' is not a time in UTC",
                    "write it like .at(\"2026-12-26T07:44:13Z\")");
        }
        if (history != null && !history.matches("[A-Za-z0-9_-]{1,64}")) {
            add(
                    BACKUP_ILLEGAL,
                    call,
                    "'" + history + "' is not the name of a history",
                    "use one that statefulstack backups lists");
        }
        if (restore.ignoresChecksums() && !archivesLog) {
            add(NO_EFFECT, call, "only PostgreSQL has page checksums", "remove .ignoreChecksumErrors()");
        }
        if (settings.release() != null) {
            add(
                    BACKUP_ILLEGAL,
                    call,
                    "a stack that takes over a release already has data",
                    "remove .takesOver(...), or the restore");
        }
    }

    private static boolean isTime(String time) {
        if (!time.matches(TIME)) {
            return false;
        }
        int year = Integer.parseInt(time.substring(0, 4));
        boolean isLeap = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
        return !time.substring(5, 10).matches("02-3.|(0[469]|11)-31" + (isLeap ? "" : "|02-29"));
    }

    private void store(Setting<?> call, BackupStore store) {
        for (BackupStore.Remark remark : store.check()) {
            add(remark.isError() ? BACKUP_ILLEGAL : STORE, call, remark.what(), remark.fix());
        }
        BackupGap unusable = server.storeGap(settings, store);
        if (unusable != null) {
            add(BACKUP_ILLEGAL, call, unusable.what(), unusable.fix());
        }
        secretName(call, store.options().secret());
        Env.SecretKey ca = store.options().ca();
        if (ca != null) {
            secretName(call, ca.secret());
            key(call, ca.secret(), ca.key());
        }
        if (!store.hasKeys() && settings.options().find(CommonOptions.SERVICE_ACCOUNT) == null) {
            add(
                    BACKUP_ILLEGAL,
                    call,
                    "workload identity needs a ServiceAccount that is bound to a cloud identity",
                    "call .serviceAccount(name) on the stack");
        }
    }
}
