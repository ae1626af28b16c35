package dev.statefulstack.internal.model.stack;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.plan.BackupSource;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link BackupSource} sets.
 *
 * @param namespace that of the stack that took the backups
 * @param history null if the time decides
 */
@Internal
public record RestoreSettings(
        BackupStore store,
        String namespace,
        String name,
        @Nullable String time,
        boolean isToTheEnd,
        @Nullable String history,
        boolean ignoresChecksums) {}
