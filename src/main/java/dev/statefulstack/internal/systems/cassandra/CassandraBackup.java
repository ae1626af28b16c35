package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.AdminClient;
import dev.statefulstack.internal.model.BootstrapGate;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.backup.BackupMethod;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Backs up Cassandra with {@code templates/cassandra/backup.sh}. */
public final class CassandraBackup {
    /** The restore test has none of the files that these settings name. */
    private static final String NOT_IN_TEST =
            "-javaagent:.*|.*(encryption_options|authenticator|authorizer|seed_provider|initial_token).*";

    private static final String RESTORE = "restore.sh";

    private CassandraBackup() {}

    /** Returns the part of the start script that restores the node, or keeps it from starting empty beside its backups. */
    static String restoreScript(Settings settings) {
        return settings.backupOrRestoreSetting() == null ? "" : ". " + BackupPaths.SCRIPTS + "/" + RESTORE + "\n";
    }

    public static BackupMethod method(Settings settings, StackModel model) {
        StringJoiner parts = new StringJoiner(" ");
        for (RingLayout.Center center : RingLayout.of(settings).centers()) {
            for (RingLayout.RackPods rack : center.parts()) {
                for (int i = 0; i < rack.identity().replicas(); i++) {
                    parts.add(center.name() + "." + rack.rack().name() + "."
                            + (rack.identity().firstOrdinal() + i));
                }
            }
        }
        String script = Template.load("cassandra/backup.sh")
                .fill("password", SecurePaths.ADMIN_PASSWORD, "ca", SecurePaths.CA + "/ca.crt");
        Map<String, String> scripts = new TreeMap<>();
        scripts.put(BackupMethod.SCRIPT, script);
        scripts.put(BackupPaths.SETTINGS, BackupMethod.setting("node_parts", parts));
        scripts.put(
                RESTORE,
                Template.load("cassandra/" + RESTORE)
                        .fill(
                                "data",
                                CassandraDistribution.DATA,
                                "gate",
                                BootstrapGate.MARKER,
                                "restore",
                                String.join(" ", BackupPaths.command("restore"))));
        Set<BackupMethod.Need> needs = EnumSet.of(
                BackupMethod.Need.RESTORE_IN_SERVER,
                BackupMethod.Need.TEST_SERVER,
                BackupMethod.Need.TEST_VOLUME,
                BackupMethod.Need.SAMPLE);
        Security security = settings.security();
        List<Storage.Files> files = new ArrayList<>();
        if (CassandraSecurityMode.of(security).managesRoles()) {
            needs.add(BackupMethod.Need.RESTORE_JOB);
            files.addAll(List.of(security.caFiles(), Security.adminPasswordFile(security.adminPassword())));
        }
        Group node = model.groups().getFirst();
        AdminClient client = BackupMethod.clientOf(
                node,
                jvmVariables(node),
                new Storage(List.of(), CassandraDistribution.scratch(""), files),
                List.of(CassandraModeler.CQL));
        return new BackupMethod("cassandra", client, scripts, model.groups(), "768Mi", null, needs);
    }

    /** The server of the restore test has the memory and the settings of a node. */
    private static List<Env> jvmVariables(Group node) {
        List<String> wanted = List.of(
                CassandraConfig.MAX_HEAP, CassandraConfig.YOUNG, CassandraConfig.MAX_DIRECT, CassandraConfig.SNITCH);
        List<Env> env = new ArrayList<>();
        for (Env variable : node.container().env()) {
            if (wanted.contains(variable.name())) {
                env.add(variable);
            } else if (variable.name().equals(CassandraConfig.EXTRA_OPTIONS)
                    && variable.source() instanceof Env.Text options) {
                List<String> kept = new ArrayList<>(List.of(options.text().split(" ", -1)));
                // Nor has it the variables that an option may refer to.
                kept.removeIf(option -> option.matches(NOT_IN_TEST) || option.contains("$("));
                env.add(Env.of(variable.name(), String.join(" ", kept)));
            }
        }
        return env;
    }
}
