package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.generate.BackupGap;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.AdminClient;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.backup.AzureStore;
import dev.statefulstack.internal.model.backup.BackupMethod;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.model.backup.BackupStore;
import dev.statefulstack.internal.text.values.Template;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Backs up PostgreSQL with pgBackRest, through {@code templates/postgresql/backup.sh}. */
public final class PostgreSqlBackup {
    /** The parameters that a backup must set itself. */
    static final String OWN_PARAMETERS = "archive_(mode|command|library)";

    private PostgreSqlBackup() {}

    static void addTo(Map<String, String> parameters) {
        parameters.put("archive_mode", "on");
        parameters.put("archive_timeout", "60");
        parameters.put("archive_command", String.join(" ", BackupPaths.command("pgbackrest_push")) + " %p");
    }

    /** Source: pgbackrest/pgbackrest src/storage/azure/storage.c, whose only identity is that of the virtual machine. */
    public static @Nullable BackupGap gap(BackupStore store) {
        return store instanceof AzureStore && !store.hasKeys()
                ? new BackupGap(
                        true,
                        "pgBackRest cannot use the workload identity of AKS",
                        "call .sasToken() on this stack's store, and put a SAS token for the container into the Secret as sas-token")
                : null;
    }

    public static BackupMethod method(Settings settings, Group members) {
        PostgreSqlSizing sizing = new PostgreSqlSizing(settings);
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
                                "worker-memory",
                                Long.toString(PostgreSqlSizing.WORKER_MIB),
                                "mark",
                                PostgreSqlLogins.MARK,
                                "scheme",
                                PostgreSqlSecurityMode.of(settings.security()).apiScheme(),
                                "members-ca",
                                PostgreSqlConfig.MEMBERS_CA));
        files.put(
                BackupPaths.SETTINGS,
                BackupMethod.setting("archivers", sizing.archivers())
                        + BackupMethod.setting("processes", sizing.backupProcesses()));
        for (String script : List.of("archive.sh", "archive_end.py", "member_state.py")) {
            files.put(script, Template.load("postgresql/" + script).fill());
        }
        files.put("recovery.conf", recoveryConfig(settings));
        AdminClient client = BackupMethod.clientOf(members, List.of(), new Storage(List.of(), List.of()), List.of());
        return new BackupMethod(
                "postgresql",
                client,
                files,
                List.of(members),
                sizing.agentMemory(),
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
