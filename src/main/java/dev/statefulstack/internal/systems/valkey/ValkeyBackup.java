package dev.statefulstack.internal.systems.valkey;

import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.AdminClient;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.backup.BackupMethod;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Port;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Backs up Valkey and Redis with {@code templates/valkey/backup.sh}. */
public final class ValkeyBackup {
    private ValkeyBackup() {}

    public static BackupMethod method(Settings settings, Group servers, ValkeyFiles files) {
        Map<String, String> config = new TreeMap<>();
        // A server needs these to load the file.
        StringBuilder forTest = new StringBuilder();
        for (KeyValue line : settings.options().values(ValkeyOptions.CONFIG)) {
            String key = line.key().toLowerCase(Locale.ROOT);
            config.put(key, line.value().replaceAll("^[\"']|[\"']$", ""));
            if (key.equals("loadmodule") || key.equals("databases")) {
                forTest.append(key).append(' ').append(line.value()).append('\n');
            }
        }
        boolean isAppendOnly = !config.getOrDefault("appendonly", "yes").equalsIgnoreCase("no");
        Security security = settings.security();
        boolean hasTls = ValkeySecurityMode.of(security).hasTls();
        Map<String, String> scripts = new TreeMap<>();
        String data = isAppendOnly
                ? config.getOrDefault("appenddirname", "appendonlydir")
                : config.getOrDefault("dbfilename", "dump.rdb");
        scripts.put(
                BackupPaths.SETTINGS,
                BackupMethod.setting("append_only", isAppendOnly)
                        + BackupMethod.setting("file", config.getOrDefault("appendfilename", "appendonly.aof"))
                        + BackupMethod.setting("data", "/data/" + data));
        scripts.put("test.conf", forTest.toString());
        scripts.put(
                BackupMethod.SCRIPT,
                Template.load("valkey/backup.sh")
                        .fill(
                                "program",
                                files.program,
                                "tls",
                                hasTls ? " --tls --cacert " + SecurePaths.CA + ValkeyFiles.CA_FILE : "",
                                "library",
                                files.path("lib.sh")));
        AdminClient client = BackupMethod.clientOf(
                servers,
                List.of(new Env("REDISCLI_AUTH", security.adminPassword())),
                new Storage(List.of(), List.of(), hasTls ? List.of(security.caFiles()) : List.of()),
                Port.tcpClientPorts(servers.ports()));
        return new BackupMethod(
                "valkey",
                client,
                scripts,
                List.of(servers),
                null,
                settings.resources().memory(),
                EnumSet.of(
                        BackupMethod.Need.RESTORE_BEFORE_START,
                        BackupMethod.Need.LARGE_VALUES,
                        BackupMethod.Need.TEST_SERVER,
                        BackupMethod.Need.TEST_VOLUME));
    }
}
