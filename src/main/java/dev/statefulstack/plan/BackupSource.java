package dev.statefulstack.plan;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.model.backup.RestoreSettings;
import org.jspecify.annotations.Nullable;

/** The backups of one stack, from {@link Backup#of}. A restore must choose among them with {@link #at} or {@link #toTheEnd}. */
@CheckReturnValue
public final class BackupSource {
    private final RestoreSettings settings;

    BackupSource(RestoreSettings settings) {
        this.settings = settings;
    }

    /**
     * Restores the newest backup up to this time. PostgreSQL then replays its WAL up to the time.
     *
     * @param time in UTC, such as {@code 2026-12-26T07:44:13Z}
     */
    public BackupSource at(String time) {
        return with(Backup.text(time), false, settings.history());
    }

    /** Restores PostgreSQL up to the last archived commit. Without {@link #history}, it takes the history with the newest backup. */
    public BackupSource toTheEnd() {
        return with(null, true, settings.history());
    }

    /** Chooses among several clusters that have backed up under the same name. {@code statefulstack backups} lists them. */
    public BackupSource history(String name) {
        return with(settings.time(), settings.isToTheEnd(), Backup.text(name));
    }

    /** Restores a PostgreSQL backup although it has pages with invalid checksums. Those pages stay damaged. */
    public BackupSource ignoreChecksumErrors() {
        return new BackupSource(new RestoreSettings(
                settings.store(),
                settings.namespace(),
                settings.name(),
                settings.time(),
                settings.isToTheEnd(),
                settings.history(),
                true));
    }

    private BackupSource with(@Nullable String time, boolean isToTheEnd, @Nullable String history) {
        return new BackupSource(new RestoreSettings(
                settings.store(),
                settings.namespace(),
                settings.name(),
                time,
                isToTheEnd,
                history,
                settings.ignoresChecksums()));
    }

    RestoreSettings settings() {
        return settings;
    }

    @Override
    public String toString() {
        return "store.of(\"" + settings.namespace() + "\", \"" + settings.name() + "\")";
    }
}
