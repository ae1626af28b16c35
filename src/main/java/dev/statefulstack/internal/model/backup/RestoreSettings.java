package dev.statefulstack.internal.model.backup;

import dev.statefulstack.plan.BackupSource;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link BackupSource} sets.
 *
 * @param namespace that of the stack that took the backups
 * @param history null if the time decides
 */
public record RestoreSettings(
        BackupStore store,
        String namespace,
        String name,
        @Nullable String time,
        boolean isToTheEnd,
        @Nullable String history,
        boolean ignoresChecksums) {}
