package dev.statefulstack.internal.ops.backups;

import dev.statefulstack.internal.stored.BackupLine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The backups of one cluster, and how far they can be restored. Times are in UTC with whole seconds, so they compare as strings.
 *
 * @param entries the oldest first; never empty
 * @param archive null if the system archives no WAL
 */
record BackupHistory(
        String name, List<BackupLine> entries, @Nullable Archive archive) {
    /** A recovery to a time needs a later commit. The agent commits once a minute, and the WAL is archived within another. */
    private static final Duration BEFORE_GAP = Duration.ofMinutes(2);

    /**
     * The WAL that a restore to the end replays. The strings are empty if it could not be read.
     *
     * @param base the time of the backup that it starts from
     * @param end when the last file before any gap was uploaded
     * @param version the major version that can replay it
     */
    record Archive(String base, String end, String version, boolean hasGap) {
        static final Archive UNKNOWN = new Archive("", "", "", false);
    }

    /** A choice of what to restore, with the time of its newest data. */
    record Point(BackupHistory history, String time, boolean isEnd) {
        /** Returns the newest backup up to the time, or else the oldest. */
        BackupLine lastBackup() {
            return history.entries.stream()
                    .filter(entry -> entry.time().compareTo(time) <= 0)
                    .reduce(history.entries.getFirst(), (older, newer) -> newer);
        }

        /** Returns the backup that the restore starts from. */
        BackupLine base() {
            Archive archive = history.archive;
            return isEnd && archive != null && !archive.base().isEmpty()
                    ? history.at(archive.base()).lastBackup()
                    : lastBackup();
        }
    }

    BackupLine newest() {
        return entries.getLast();
    }

    /** Returns the backups that have not failed their test, the oldest first. */
    List<BackupLine> usable() {
        return entries.stream().filter(entry -> !entry.hasFailed()).toList();
    }

    /** Returns the time of the newest data before any gap. */
    String reach() {
        return archive == null ? newest().time() : later(newest().time(), archive.end());
    }

    boolean isArchiveUnknown() {
        return archive != null && archive.end().isEmpty();
    }

    boolean hasGap() {
        return archive != null && archive.hasGap();
    }

    /** Whether a restore to the end has to start from a backup that has failed its test. */
    boolean endsOnFailedBackup() {
        return archive != null
                && !archive.hasGap()
                && newest().hasFailed()
                && (isArchiveUnknown() || archive.base().equals(newest().time()));
    }

    /** Returns the choice that restores the most data; null if all backups have failed their test. */
    @Nullable
    Point best() {
        List<BackupLine> usable = usable();
        if (usable.isEmpty()) {
            return null;
        }
        if (archive != null && !archive.hasGap()) {
            return new Point(this, reach(), true);
        }
        String backup = usable.getLast().time();
        return archive == null || isArchiveUnknown() || newest().hasFailed()
                ? at(backup)
                : at(later(
                        backup, Instant.parse(archive.end()).minus(BEFORE_GAP).toString()));
    }

    Point at(String time) {
        return new Point(this, time, false);
    }

    /** Returns the servers' version at a backup; empty if it is unknown. Older backups record none, but an archive does. */
    String version(BackupLine entry) {
        return archive != null && !archive.version().isEmpty() ? archive.version() : entry.version();
    }

    private static String later(String one, String other) {
        return one.compareTo(other) >= 0 ? one : other;
    }
}
