package dev.statefulstack.stack;

import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.plan.BackupSettings;
import dev.statefulstack.plan.BackupStore;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Names;
import dev.statefulstack.plan.RestoreSettings;
import org.jspecify.annotations.Nullable;

/** Validates {@code backup} and {@code restoredFrom}. Their values reach scripts, URLs and JSON, so each has a narrow grammar. */
final class BackupValidator extends ChecksBase {

    private static final Rule STORE = Rule.warning(
            "backup-store-unusual", "the backup or the restore most likely cannot reach the bucket", "statefulstack");

    private static final String BUCKET = "[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]";
    private static final String AMAZON_REGION = "[a-z]{2,4}(-[a-z]+){1,2}-[0-9]{1,2}";

    /** A bucket may be named like a domain, so only the usual names of stores count. */
    private static final String STORE_HOST =
            "(s3|minio)\\..+\\..+|.+\\.(amazonaws\\.com|googleapis\\.com|svc|svc\\.cluster\\.local)";

    private static final String GOOGLE_URL = "(?i)gc?s://.*|https?://[^/]*\\.googleapis\\.com\\.?([:/].*)?";
    private static final String AZURE_URL = "(?i)(az|azure|azblob|abfss?|wasbs?):.*|https?://[^/]*\\.(blob|dfs)\\."
            + "(core\\.(windows\\.net|usgovcloudapi\\.net|chinacloudapi\\.cn)|storage\\.azure\\.net)\\.?([:/].*)?";

    private static final String URL = "s3://" + BUCKET + "(/[A-Za-z0-9_][A-Za-z0-9._-]*+){0,32}/?";
    private static final String ENDPOINT = "https?://[A-Za-z0-9][A-Za-z0-9.-]*(:[0-9]{1,5})?/?";
    private static final String TIME =
            "2[0-9]{3}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9]Z";

    private BackupValidator(Settings settings, Report report) {
        super(settings, report);
    }

    static void check(StackBase<?> stack, Settings settings, Report report) {
        if (!(stack instanceof ServerBase<?> server) || settings.backupOrRestoreSetting() == null) {
            return;
        }
        BackupValidator validator = new BackupValidator(settings, report);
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
        if (backup.keep() < 1) {
            add(BACKUP_ILLEGAL, call, "keep(" + backup.keep() + ") would leave no backup", "call .keep(1) or more");
        }
        if (backup.hour() < 0 || backup.hour() > 23) {
            add(BACKUP_ILLEGAL, call, backup.hour() + " is no hour of the day", "call .atHour with 0 to 23, in UTC");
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

    private static boolean isHost(String bucket, @Nullable String endpoint) {
        return bucket.matches(STORE_HOST)
                || (endpoint != null
                        && bucket.contains(".")
                        && bucket.equals(endpoint.replaceAll("^https?://|[:/].*", "")));
    }

    private void endpoint(Setting<?> call, String endpoint) {
        String example = ".endpoint(\"https://s3.example.com:9000\")";
        if (endpoint.matches("https?://\\[.*")) {
            add(
                    BACKUP_ILLEGAL,
                    call,
                    "an IPv6 address is not supported as the endpoint",
                    "use a host name that resolves to it, like " + example);
        } else if (!endpoint.matches(ENDPOINT)) {
            add(
                    BACKUP_ILLEGAL,
                    call,
                    "the endpoint is not https://host:port",
                    "write it like " + example + ", without a path or keys");
        } else if (endpoint.matches(".*:[0-9]+/?")) {
            int port = Integer.parseInt(endpoint.replaceAll(".*:|/", ""));
            if (port < 1 || port > 65535) {
                add(BACKUP_ILLEGAL, call, "the endpoint has the port " + port, "use a port from 1 to 65535");
            }
        }
    }

    /** Warns of a cloud store that an S3 client cannot use with these options. */
    private void checkProvider(Setting<?> call, BackupStore store) {
        if (store.endpointUrl().matches(AZURE_URL)) {
            reportAzure(STORE, call);
        } else if (store.endpointUrl().matches(GOOGLE_URL) && !store.hasKeys()) {
            add(
                    STORE,
                    call,
                    ".workloadIdentity() uses an AWS role, which Google Cloud Storage does not accept; GKE's workload identity is not supported",
                    "remove .workloadIdentity(), and put an HMAC key into the Secret, as access-key-id and secret-access-key");
        }
    }

    private void reportAzure(Rule rule, Setting<?> call) {
        add(
                rule,
                call,
                "Azure Blob Storage is not supported, because it has no S3 API",
                "use s3://bucket/prefix in Amazon S3, or in an S3-compatible store with .endpoint(url)");
    }

    /** It quotes no URL, because users put keys into them. */
    private void store(Setting<?> call, BackupStore store) {
        String endpoint = store.endpoint();
        Env.SecretKey ca = store.ca();
        if (store.url().matches("s3://[\\w.-]+(/.*)?") && !store.bucket().matches(BUCKET)) {
            add(
                    BACKUP_ILLEGAL,
                    call,
                    "the bucket in the URL does not have a valid name",
                    "use 3 to 63 lower-case letters, digits, dots and dashes, with a letter or digit at both ends");
        } else if (store.url().matches(AZURE_URL)) {
            reportAzure(BACKUP_ILLEGAL, call);
        } else if (store.url().matches(GOOGLE_URL)) {
            add(
                    BACKUP_ILLEGAL,
                    call,
                    "Google Cloud Storage's native API is not supported",
                    "use its S3 API, which is not tested: write the URL as s3://bucket/prefix, call"
                            + " .endpoint(\"https://storage.googleapis.com\"), and put an HMAC key into the Secret");
        } else if (!store.url().matches(URL)) {
            add(
                    BACKUP_ILLEGAL,
                    call,
                    "the URL is not s3://bucket/prefix",
                    "write it like \"s3://company-backups/eu1\", with letters, digits, dots, dashes and underscores in the prefix. The host goes into .endpoint(url)");
        } else if (isHost(store.bucket(), endpoint)) {
            add(
                    STORE,
                    call,
                    "the bucket in the URL looks like the store's host",
                    "write the URL as s3://bucket/prefix, and pass the host to .endpoint(url)");
        }
        if (endpoint != null) {
            endpoint(call, endpoint);
            checkProvider(call, store);
        }
        if (!store.region().matches("[A-Za-z0-9_-]{1,64}")) {
            add(
                    BACKUP_ILLEGAL,
                    call,
                    "'" + store.region() + "' is not a region",
                    "write it like .region(\"eu-central-1\")");
        } else if (endpoint == null && !store.region().matches(AMAZON_REGION)) {
            add(
                    STORE,
                    call,
                    "'" + store.region()
                            + "' does not look like an AWS region, but becomes a part of Amazon S3's host name",
                    "write it like .region(\"eu-central-1\"), or call .endpoint(url) for another store");
        }
        secretName(call, store.secret());
        if (ca != null) {
            secretName(call, ca.secret());
            key(call, ca.secret(), ca.key());
        }
        if (!store.hasKeys() && settings.options().find(CommonOptions.SERVICE_ACCOUNT) == null) {
            add(
                    BACKUP_ILLEGAL,
                    call,
                    "workload identity needs a ServiceAccount that is bound to a role",
                    "call .serviceAccount(name) on the stack");
        }
    }
}
