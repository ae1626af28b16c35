package dev.statefulstack.internal.model;

import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.plan.Port;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One Job or CronJob.
 *
 * <p>Its pods have separate labels, so that member selectors do not match them.
 *
 * @param purpose the suffix of its name
 * @param reaches the member ports that it connects to
 * @param schedule the CronJob's schedule, or null for a Job. A Job's template is immutable, so a changed Job runs under a new name
 * @param isBackup whether it is a backup or a restore test: these run in UTC, and keep the pod of a failed run
 * @param deadline the seconds after which a run fails; null for no limit
 */
public record Task(
        String purpose,
        Container container,
        Storage storage,
        List<Port> reaches,
        @Nullable String schedule,
        boolean isBackup,
        @Nullable Integer deadline) {
    /** A run that hangs would block all later ones. This leaves time for large data, and ends before the next daily run. */
    private static final int SCHEDULED_SECONDS = 23 * 3600;

    /** The length of a Job name's suffix: a dash and a checksum. */
    public static final int CHECKSUM = 9;

    /** The purpose of the task that is the whole stack. It adds no suffix. */
    static final String MAIN = "";

    public Task {
        reaches = List.copyOf(reaches);
    }

    public Task(String purpose, Container container, Storage storage, List<Port> reaches, @Nullable String schedule) {
        this(purpose, container, storage, reaches, schedule, false, schedule == null ? null : SCHEDULED_SECONDS);
    }

    /** Returns whether it reconciles or backs up a server. A user's own Job may accept connections. */
    public boolean isOfLibrary() {
        return !reaches.isEmpty()
                || storage.files().stream().anyMatch(files -> files.name().equals(BackupPaths.SCRIPTS_VOLUME));
    }

    public Task withContainer(Container other) {
        return new Task(purpose, other, storage, reaches, schedule, isBackup, deadline);
    }

    /** The name of the Job: {@code kafka-scram-users}. */
    public static String name(String stack, String purpose) {
        return purpose.equals(MAIN) ? stack : stack + "-" + purpose;
    }
}
