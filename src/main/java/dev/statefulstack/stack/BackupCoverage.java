package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.BackupGap;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.BackupLocation;
import dev.statefulstack.internal.model.backup.BackupSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reports the data that an environment does not back up, and stacks of several environments that back up to one path. */
final class BackupCoverage {
    private static final Rule NONE =
            Rule.info("stack-without-backup", "replicas are no backup: they replicate a deletion too", "statefulstack");

    private static final Rule PARTIAL =
            Rule.info("backup-incomplete", "a restore of the environment will not have this data", "statefulstack");

    private static final Rule SHARED =
            Rule.fatal("backup-path-shared", "a restore could get the data of the other environment", "statefulstack");

    private BackupCoverage() {}

    /** @param environments the stacks by environment name */
    static List<Finding> check(Map<String, List<Links>> environments) {
        List<Finding> findings = new ArrayList<>();
        Map<String, String> owners = new HashMap<>();
        environments.forEach((environment, stacks) -> {
            for (Links links : stacks) {
                if (links.stack() instanceof ServerBase<?> server) {
                    coverage(links, server, findings);
                    String location = location(server);
                    String owner = location == null ? null : owners.putIfAbsent(location, environment);
                    if (owner != null && !owner.equals(environment)) {
                        findings.add(links.finding(
                                SHARED,
                                Environments.title(owner) + " and " + Environments.title(environment)
                                        + " both back up to " + location,
                                "give each environment its own prefix in Backup.toS3(url, secret)"));
                    }
                } else if (links.stack() instanceof StackBase<?> custom) {
                    coverageOfCustom(links, new Settings(custom.options()), findings);
                }
            }
        });
        return findings;
    }

    private static void coverage(Links links, ServerBase<?> server, List<Finding> findings) {
        Settings settings = new Settings(server.options());
        Setting<?> call = settings.options().setting(CommonOptions.BACKUP);
        BackupGap gap = server.backupGap(settings);
        if (call == null
                && (gap == null || !gap.isTotal())
                && settings.options().find(CommonOptions.DEVELOPMENT) == null
                && !links.allows(NONE)) {
            findings.add(links.finding(
                    NONE,
                    server.namespace() + "/" + server.name() + " has data and no backup",
                    "call .backup(Backup.toS3(url, secret)) on the "
                            + (server instanceof SupportsBackup ? "stack or its " : "")
                            + "environment, or .withoutBackup() if this is intended"));
        } else if (call != null && call.isShared() && gap != null && !links.allows(PARTIAL)) {
            findings.add(links.finding(PARTIAL, gap.what(), gap.fix()));
        }
    }

    private static void coverageOfCustom(Links links, Settings settings, List<Finding> findings) {
        if (settings.backup() != null && settings.storageSetting() != null && !links.allows(PARTIAL)) {
            findings.add(links.finding(
                    PARTIAL,
                    "the volumes of a custom system are not backed up",
                    "back them up with the system's own tools, and then call .allow(\"" + PARTIAL.id()
                            + "\", reason) on the stack"));
        }
    }

    private static @Nullable String location(ServerBase<?> server) {
        Settings settings = new Settings(server.options());
        BackupSettings backup = settings.backup();
        BackupGap gap = server.backupGap(settings);
        if (backup == null || (gap != null && gap.isTotal())) {
            return null;
        }
        return BackupLocation.of(backup.store(), server.namespace(), server.name())
                .place();
    }
}
