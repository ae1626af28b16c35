package dev.statefulstack.internal.systems.zookeeper;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.AdminClient;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.Resources;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Port;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The znodes and ACLs that the Job of a secure stack maintains with {@code templates/zookeeper/reconcile.sh}. */
public final class ZooKeeperState {
    /** The znode in which the Job lists the ACL entries that it has set. */
    private static final String LEDGER = "statefulstack";

    /** The top-level znodes that no login can own or be granted. */
    public static final List<String> RESERVED = List.of("zookeeper", LEDGER);

    private static final String SCRIPT = "reconcile.sh";
    private static final String DECLARED = "declared";

    private ZooKeeperState() {}

    /** The znode that a login owns, or that a grant names. */
    public static String znode(String name) {
        return "/" + name;
    }

    public static DesiredState of(Settings settings, Group servers) {
        ZooKeeperTls tls = new ZooKeeperTls(settings.security());
        Container container = new Container(
                DesiredState.JOB,
                settings.image(),
                Container.Command.OF_IMAGE,
                List.of(tls.clientFlags(SecurePaths.CA)),
                new Resources("100m", null, "512Mi"),
                new Container.Security(servers.container().security().user(), true));
        Storage storage = new Storage(
                List.of(),
                List.of(new Storage.Scratch("tmp", "/tmp", "64Mi", false)),
                List.of(settings.security().caFiles(), tls.adminFiles()));
        Map<String, String> files = new TreeMap<>();
        files.put(DECLARED, entries(settings.security().logins()));
        files.put(
                SCRIPT,
                Template.load("zookeeper/" + SCRIPT)
                        .fill(
                                "server",
                                settings.dns().service(settings.name()) + ":" + ZooKeeperTls.CLIENT_PORT,
                                "mitigations",
                                new ZooKeeperConfig(settings).advisories().jvmOptions(),
                                "enforced",
                                Boolean.toString(tls.mode().clientAuth() == ZooKeeperSecurityMode.ClientAuth.NEED),
                                "ledger",
                                znode(LEDGER),
                                "declared",
                                DesiredState.path(DECLARED)));
        return new DesiredState(
                new AdminClient(container, storage, Port.withRole(servers.ports(), Port.Role.CLIENT)),
                files,
                List.of("bash", DesiredState.path(SCRIPT)));
    }

    /** One line for each znode and login: their names, and the widest permissions that the login has there. */
    private static String entries(List<Login> logins) {
        Map<String, String> permissions = new TreeMap<>();
        for (Login login : logins) {
            // A write grant follows the read grant of the same name.
            for (Grant grant : login.grants()) {
                permissions.put(grant.name() + " " + login.name(), grant.writes() ? "cdrw" : "r");
            }
            permissions.put(login.name() + " " + login.name(), "cdrwa");
        }
        StringBuilder text = new StringBuilder();
        permissions.forEach((names, letters) -> text.append(names + " " + letters + "\n"));
        return text.toString();
    }
}
