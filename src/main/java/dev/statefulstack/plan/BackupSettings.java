package dev.statefulstack.plan;

import dev.statefulstack.annotation.Internal;
import org.jspecify.annotations.Nullable;

/** What a {@link Backup} sets. */
@Internal
public record BackupSettings(
        BackupStore store, BackupSchedule schedule, BackupRetention retention, boolean isDifferential) {
    /** Returns null for null. */
    public static @Nullable BackupSettings of(@Nullable Backup backup) {
        return backup == null ? null : backup.settings();
    }
}
