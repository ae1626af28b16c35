package dev.statefulstack.internal.model.stack;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.plan.Backup;

/** What a {@link Backup} sets. */
@Internal
public record BackupSettings(
        BackupStore store, BackupSchedule schedule, BackupRetention retention, boolean isDifferential) {}
