package dev.statefulstack.internal.model.backup;

import org.jspecify.annotations.Nullable;

/**
 * Which backups stay. One that either option covers does.
 *
 * @param keep null unless it is set; so is {@code keepDays}
 */
public record BackupRetention(
        @Nullable Integer keep, @Nullable Integer keepDays) {
    /** Returns how many of the newest backups stay. */
    public int count() {
        return keep != null ? keep : keepDays == null ? 14 : 1;
    }

    /** Returns for how many days all backups stay. */
    public int days() {
        return keepDays == null ? 0 : keepDays;
    }
}
