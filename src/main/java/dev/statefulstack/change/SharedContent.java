package dev.statefulstack.change;

import dev.statefulstack.check.Counts;
import dev.statefulstack.internal.model.manifest.BackupSettingsFile;
import dev.statefulstack.internal.model.stack.BackupPaths;
import dev.statefulstack.internal.model.stack.DesiredState;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the files that have one format in all systems: the logins, and the settings of backups. */
final class SharedContent {
    private static final Pattern VARIABLE = Pattern.compile("(\\w+)='(.*)'");

    /** They repeat the retention, the store, or facts that the stack's other objects show. */
    private static final List<String> REPEATED =
            List.of("keep", "keep_days", "system", "members", "version", "dump", "has_source", "store_digest");

    private SharedContent() {}

    static void read(StackContent content) {
        content.lines(DesiredState.LOGINS).forEach(login -> content.declares("login " + login, ""));
        String owner = BackupPaths.BACKUP;
        List<String> lines = content.lines(BackupPaths.SETTINGS);
        readRetention(new BackupSettingsFile(String.join("\n", lines)), content);
        for (String line : lines) {
            if (line.startsWith("wanted_") || line.startsWith("source_settings")) {
                owner = BackupPaths.RESTORE;
            }
            Matcher variable = VARIABLE.matcher(line);
            if (variable.matches() && !variable.group(2).isEmpty() && !REPEATED.contains(variable.group(1))) {
                // The value is the name of a Secret, and no secret.
                String name = variable.group(1).equals("secret") ? "secret_name" : variable.group(1);
                content.sets(owner, name, variable.group(2));
            }
        }
    }

    /** With only {@code keepDays}, the file's count is 1, which the user has not set. */
    private static void readRetention(BackupSettingsFile file, StackContent content) {
        String backups = Counts.of(file.keep(), "backup");
        if (file.keepDays() > 0) {
            String days = Counts.of(file.keepDays(), "day");
            content.sets(BackupPaths.BACKUP, "keep", file.keep() > 1 ? backups + " and " + days : days);
        } else if (file.keep() > 0) {
            content.sets(BackupPaths.BACKUP, "keep", backups);
        }
    }
}
