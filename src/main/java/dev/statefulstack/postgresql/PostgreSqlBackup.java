package dev.statefulstack.postgresql;

import dev.statefulstack.monitoring.Alert;
import dev.statefulstack.plan.AdminClient;
import dev.statefulstack.plan.BackupMethod;
import dev.statefulstack.plan.BackupPaths;
import dev.statefulstack.plan.Group;
import dev.statefulstack.plan.Quantities;
import dev.statefulstack.plan.Storage;
import dev.statefulstack.plan.Template;
import dev.statefulstack.stack.Settings;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Backs up PostgreSQL with pgBackRest, through {@code templates/postgresql/backup.sh}. */
final class PostgreSqlBackup {
    /** The parameters that a backup must set itself. */
    static final String OWN_PARAMETERS = "archive_(mode|command|library)";

    static final Alert ARCHIVE_FAILS = Alert.warning(
            "ArchiveFails",
            15,
            "increase(pg_stat_archiver_failed_count{$own}[10m]) > 0",
            "The primary cannot archive its WAL.",
            "Recent commits cannot be restored. When the waiting WAL fills a quarter of the volume, it is dropped. Check the backup store.");

    private PostgreSqlBackup() {}

    static void addTo(Map<String, String> parameters) {
        parameters.put("archive_mode", "on");
        parameters.put("archive_timeout", "60");
        parameters.put("archive_command", String.join(" ", BackupPaths.command("pgbackrest_push")) + " %p");
    }

    static BackupMethod method(Settings settings, Group members) {
        long volume = Objects.requireNonNull(Quantities.parseBytes(settings.storageSize())) >> 20;
        Map<String, String> files = new TreeMap<>();
        files.put(
                BackupMethod.SCRIPT,
                Template.load("postgresql/backup.sh")
                        .fill(
                                Timeouts.PLACEHOLDER,
                                Timeouts.PRINT_OPTIONS,
                                "volume",
                                Patroni.VOLUME,
                                "socket",
                                PostgreSqlConfig.RUN,
                                "most-waiting",
                                Long.toString(volume / 4),
                                "mark",
                                PostgreSqlLogins.MARK,
                                "scheme",
                                PostgreSqlSecurityMode.of(settings.security()).apiScheme(),
                                "members-ca",
                                PostgreSqlConfig.MEMBERS_CA));
        for (String script : List.of("archive_end.py", "member_state.py")) {
            files.put(script, Template.load("postgresql/" + script).fill());
        }
        files.put("recovery.conf", recoveryConfig(settings));
        AdminClient client = BackupMethod.clientOf(members, List.of(), new Storage(List.of(), List.of()), List.of());
        return new BackupMethod(
                "postgresql",
                client,
                files,
                List.of(members),
                "256Mi",
                null,
                EnumSet.of(
                        BackupMethod.Need.RESTORE_BEFORE_START,
                        BackupMethod.Need.TEST_SERVER,
                        BackupMethod.Need.TEST_VOLUME));
    }

    /** An extension may need its library to replay the WAL, or to open a session. */
    private static String recoveryConfig(Settings settings) {
        String libraries = Extension.preloaded(settings.options());
        return "shared_preload_libraries = '" + libraries.replace("\\", "\\\\").replace("'", "''") + "'\n";
    }
}
