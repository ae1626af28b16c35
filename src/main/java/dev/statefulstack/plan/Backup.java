package dev.statefulstack.plan;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.model.backup.AzureStore;
import dev.statefulstack.internal.model.backup.BackupRetention;
import dev.statefulstack.internal.model.backup.BackupSchedule;
import dev.statefulstack.internal.model.backup.BackupSchedule.Period;
import dev.statefulstack.internal.model.backup.BackupSettings;
import dev.statefulstack.internal.model.backup.BackupStore;
import dev.statefulstack.internal.model.backup.GcsStore;
import dev.statefulstack.internal.model.backup.RestoreSettings;
import dev.statefulstack.internal.model.backup.S3Store;
import dev.statefulstack.internal.model.backup.StoreOptions;
import org.jspecify.annotations.Nullable;

/**
 * Where, how often and how long to back up. It is immutable, so several stacks can share one.
 *
 * <pre>{@code
 * Backup.toS3("s3://company-backups/eu1", "s3-keys").daily().keep(14)
 * }</pre>
 */
@CheckReturnValue
public final class Backup {
    private final BackupSettings settings;

    private Backup(BackupSettings settings) {
        this.settings = settings;
    }

    /**
     * Backs up to Amazon S3, or to another store with {@link #endpoint}. Default: daily at 02:00 UTC, 14 backups, and a daily restore test.
     *
     * @param url {@code s3://bucket} with an optional prefix. Each stack appends {@code /<namespace>/<name>}
     * @param secret in each stack's namespace, with the keys {@code access-key-id}, {@code secret-access-key} and {@code passphrase}
     */
    public static Backup toS3(String url, String secret) {
        return to(new S3Store(StoreOptions.of(text(url), text(secret))));
    }

    /**
     * Backs up to Google Cloud Storage, with the defaults of {@link #toS3}.
     *
     * @param url {@code gs://bucket} with an optional prefix
     * @param secret with the keys {@code service-account-key}, which has a JSON key file, and {@code passphrase}
     */
    public static Backup toGcs(String url, String secret) {
        return to(new GcsStore(StoreOptions.of(text(url), text(secret))));
    }

    /**
     * Backs up to Azure Blob Storage, with the defaults of {@link #toS3}.
     *
     * @param url {@code https://account.blob.core.windows.net/container} with an optional prefix
     * @param secret with the keys {@code account-key} and {@code passphrase}
     */
    public static Backup toAzure(String url, String secret) {
        return to(new AzureStore(StoreOptions.of(text(url), text(secret))));
    }

    private static Backup to(BackupStore store) {
        BackupSchedule daily = new BackupSchedule(Period.DAY, BackupSchedule.DEFAULT_HOUR, Period.DAY);
        return new Backup(new BackupSettings(store, daily, new BackupRetention(null, null), false));
    }

    /** A null argument becomes a value that the validation rejects. */
    static String text(@Nullable String argument) {
        return argument == null ? "" : argument;
    }

    /**
     * Uses an S3-compatible store, with path-style requests, or another endpoint of Google Cloud Storage.
     *
     * @param url such as {@code https://s3.example.com:9000}
     */
    public Backup endpoint(String url) {
        return with(store().withEndpoint(text(url)));
    }

    /** Sets the region of an S3 bucket. Default: {@code us-east-1}. */
    public Backup region(String region) {
        return with(store().withRegion(text(region)));
    }

    /** Verifies the store with the CA certificates in this key of a Secret. Default: the public CAs. */
    public Backup ca(String secret, String key) {
        return with(
                store().withCa(new Env.SecretKey(text(secret), text(key), "the CA certificate of the backup store")));
    }

    /** Authenticates with the cloud identity of the stack's {@code serviceAccount}. The Secret then needs only the passphrase. */
    public Backup workloadIdentity() {
        return with(store().withLogin(StoreOptions.Login.WORKLOAD_IDENTITY));
    }

    /** Authenticates to Azure with the Secret's key {@code sas-token}, instead of the account's key. */
    public Backup sasToken() {
        return with(store().withLogin(StoreOptions.Login.SAS_TOKEN));
    }

    /** Takes a backup every hour. */
    public Backup hourly() {
        return every(Period.HOUR);
    }

    /** Takes a backup every day. This is the default. */
    public Backup daily() {
        return every(Period.DAY);
    }

    /** Takes a backup every Sunday. */
    public Backup weekly() {
        return every(Period.WEEK);
    }

    /** Sets the hour of daily and weekly backups in UTC, from 0 to 23. Default: 2. The restore test starts 3 to 12 hours later. */
    public Backup atHour(int hour) {
        BackupSchedule old = settings.schedule();
        return with(new BackupSchedule(old.period(), hour, old.testPeriod()));
    }

    /** Runs the restore test once a week, instead of every day. Backups expire only then. */
    public Backup testWeekly() {
        BackupSchedule old = settings.schedule();
        return with(new BackupSchedule(old.period(), old.hour(), Period.WEEK));
    }

    /** Lets PostgreSQL take one full backup a week, and differential ones in between. The other systems always store only what has changed. */
    public Backup differential() {
        return new Backup(new BackupSettings(settings.store(), settings.schedule(), settings.retention(), true));
    }

    /** Sets how many backups remain after a restore test has passed. Default: 14, unless {@link #keepDays} is set. */
    public Backup keep(int backups) {
        return with(new BackupRetention(backups, settings.retention().keepDays()));
    }

    /** Keeps the backups of this many days, and the one before them. With {@link #keep} too, a backup stays if either covers it. */
    public Backup keepDays(int days) {
        return with(new BackupRetention(settings.retention().keep(), days));
    }

    /** Returns the backups of one stack in this store, for {@code restoredFrom}. That stack need not exist anymore. */
    public BackupSource of(String namespace, String name) {
        return new BackupSource(
                new RestoreSettings(settings.store(), text(namespace), text(name), null, false, null, false));
    }

    private StoreOptions store() {
        return settings.store().options();
    }

    private Backup every(Period period) {
        BackupSchedule old = settings.schedule();
        return with(new BackupSchedule(period, old.hour(), old.testPeriod()));
    }

    private Backup with(StoreOptions options) {
        return new Backup(new BackupSettings(
                settings.store().with(options), settings.schedule(), settings.retention(), settings.isDifferential()));
    }

    private Backup with(BackupSchedule schedule) {
        return new Backup(
                new BackupSettings(settings.store(), schedule, settings.retention(), settings.isDifferential()));
    }

    private Backup with(BackupRetention retention) {
        return new Backup(
                new BackupSettings(settings.store(), settings.schedule(), retention, settings.isDifferential()));
    }

    BackupSettings settings() {
        return settings;
    }

    @Override
    public String toString() {
        return settings.store().factory() + "(...)";
    }
}
