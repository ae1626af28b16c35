package dev.statefulstack.plan;

import dev.statefulstack.annotation.Internal;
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
        boolean ignoresChecksums) {
    /** Returns null for null. */
    public static @Nullable RestoreSettings of(@Nullable BackupSource source) {
        return source == null ? null : source.settings();
    }
}
