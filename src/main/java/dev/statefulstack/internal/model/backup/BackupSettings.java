package dev.statefulstack.internal.model.backup;

import dev.statefulstack.plan.Backup;

/** What a {@link Backup} sets. */
public record BackupSettings(
        BackupStore store, BackupSchedule schedule, BackupRetention retention, boolean isDifferential) {}
