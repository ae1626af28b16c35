package dev.statefulstack.catalog;

import dev.statefulstack.change.Ending;
import dev.statefulstack.check.Rule;
import dev.statefulstack.manifest.Nodes;
import dev.statefulstack.manifest.Server;
import dev.statefulstack.system.Probes;
import dev.statefulstack.system.SystemRule;
import dev.statefulstack.system.SystemSpec;
import dev.statefulstack.tree.MapNode;

/** What is true of the servers of ClickHouse, and of its Keeper, with the official images. */
final class ClickHouse {
    private static final String USERS = "/etc/clickhouse-server/users.d";

    static final SystemSpec SERVER = SystemSpec.of("clickhouse", "clickhouse-server")
            // ClickHouse/ClickHouse docker/server/entrypoint.sh.
            .data("/var/lib/clickhouse", "<path>", "--path")
            // HTTP, the native protocol, and what replicas ask each other.
            .ports(8123, 9000, 9009)
            .endings(
                    // logs of ClickHouse 20.11 and 24.12.
                    new Ending(
                            "Listen \\[::1?\\]:\\d+ failed",
                            "this machine has no IPv6, and the server is told to listen there. Write"
                                    + " <listen_host>0.0.0.0</listen_host> in its configuration, or <listen_try>1</listen_try>"))
            // ClickHouse documentation: replication; SYSTEM statements.
            .alone(
                    "(?i)keeper|replica|remote_servers",
                    "keep one pod: without Keeper in their configuration, each server has tables of its own. Add <zookeeper> and"
                            + " <macros> first")
            .growing("", "Create the replicated tables on %s, or restore them.")
            .shrinking(
                    "Let the other replicas catch up: SYSTEM SYNC REPLICA.",
                    "Run SYSTEM DROP REPLICA for each table of %s.")
            .rules(
                    Probes.wrong(
                            Rule.warning(
                                    "clickhouse-replicas-to-be-ready",
                                    "while Keeper restarts, no server is ready and clients reach none, although all could"
                                            + " answer queries",
                                    "ClickHouse 18.16.1, tried: 500 without ZooKeeper, while SELECT works"),
                            Probes.READINESS,
                            "^/replicas_status",
                            "the probe asks whether replication works",
                            "ask /ping"),
                    Probes.wrong(
                            Rule.warning(
                                    "clickhouse-replicas-to-live",
                                    "while Keeper is away, Kubernetes restarts all servers again and again",
                                    "ClickHouse 18.16.1, tried: 500 without ZooKeeper, while SELECT works"),
                            Probes.LIVENESS,
                            "^/replicas_status",
                            "the probe asks whether replication works",
                            "ask /ping"),
                    new SystemRule(
                            Rule.warning(
                                    "clickhouse-users-read-only",
                                    "the image writes the user of CLICKHOUSE_PASSWORD to a file there, and stops where it cannot",
                                    "ClickHouse/ClickHouse docker/server/entrypoint.sh"),
                            server -> cannotWriteUser(server) ? "volumeMounts" : "",
                            "a ConfigMap or Secret is mounted at " + USERS + ", which makes it read-only",
                            "mount single files there with subPath, or leave CLICKHOUSE_PASSWORD out and describe the user in a"
                                    + " file"));

    /** Source: ClickHouse documentation: ClickHouse Keeper, reconfiguration. */
    static final SystemSpec KEEPER = SystemSpec.of("clickhouse-keeper")
            .growing("Run reconfig. It needs enable_reconfiguration; without it, membership is static.", "")
            .shrinking("Run reconfig. It needs enable_reconfiguration; without it, membership is static.", "");

    private ClickHouse() {}

    private static boolean cannotWriteUser(Server server) {
        if (server.variable("CLICKHOUSE_PASSWORD") == null
                || server.variable("CLICKHOUSE_SKIP_USER_SETUP") != null
                || !Nodes.items(server.container(), "command").isEmpty()) {
            return false;
        }
        for (MapNode mount : Nodes.maps(server.container(), "volumeMounts")) {
            MapNode volume = Nodes.named(server.set().volumes(), Nodes.text(mount, "name"));
            if (Nodes.text(mount, "mountPath").replaceAll("/$", "").equals(USERS)
                    && mount.get("subPath") == null
                    && volume != null
                    && (volume.get("configMap") != null || volume.get("secret") != null)) {
                return true;
            }
        }
        return false;
    }
}
