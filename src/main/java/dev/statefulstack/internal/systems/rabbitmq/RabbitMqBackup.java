package dev.statefulstack.internal.systems.rabbitmq;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.AdminClient;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.backup.BackupMethod;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Backs up RabbitMQ's definitions with {@code templates/rabbitmq/backup.sh}. */
public final class RabbitMqBackup {
    private static final String PROGRAM = "definitions.escript";

    /** The node of the restore test must accept no clients, and connect to no other broker. */
    private static final String NOT_IN_TEST =
            ".*(management|prometheus|mqtt|stomp|stream|amqp1_0|web_|shovel|federation|peer_discovery|auth_|_top|tracing|trust_store).*";

    private RabbitMqBackup() {}

    public static BackupMethod method(Settings settings, Group nodes) {
        List<String> plugins = new ArrayList<>(settings.options().values(RabbitMqOptions.PLUGIN));
        plugins.removeIf(plugin -> plugin.matches(NOT_IN_TEST));
        Map<String, String> files = new TreeMap<>();
        files.put(
                BackupMethod.SCRIPT,
                Template.load("rabbitmq/backup.sh")
                        .fill(
                                "volume",
                                nodes.storage().claims().getFirst().mountPath(),
                                "port",
                                Integer.toString(RabbitMqOptions.DISTRIBUTION_PORT),
                                "has-data",
                                RabbitMqOptions.HAS_DATA));
        files.put(PROGRAM, Template.load("rabbitmq/" + PROGRAM).fill("declared", RabbitMqOptions.DEFINITIONS_FOLDER));
        files.put("enabled_plugins", "[" + String.join(",", plugins) + "].\n");
        if (RabbitMqSecurityMode.of(settings.security()).hasDistributionTls()) {
            files.put(Distribution.TLS_FILE, Distribution.tlsOptions());
        }
        AdminClient client = RabbitMqLogins.client(settings, nodes, BackupPaths.SCRIPTS + "/" + Distribution.TLS_FILE);
        // A Job is named by its template, so the variable runs it again.
        boolean restoresLinks = settings.restore() != null
                && Boolean.TRUE.equals(settings.options().find(RabbitMqOptions.RESTORES_LINKS));
        return new BackupMethod(
                "rabbitmq",
                restoresLinks ? withLinks(client, nodes) : client,
                files,
                List.of(nodes),
                null,
                null,
                EnumSet.of(
                        BackupMethod.Need.RESTORE_JOB,
                        BackupMethod.Need.TEST_SERVER,
                        BackupMethod.Need.TEST_VOLUME,
                        BackupMethod.Need.SMALL_TEST_VOLUME));
    }

    private static AdminClient withLinks(AdminClient client, Group nodes) {
        List<Env> env = new ArrayList<>(client.container().env());
        env.add(Env.of("RESTORE_LINKS", "yes"));
        return BackupMethod.clientOf(nodes, env, client.storage(), client.reaches());
    }
}
