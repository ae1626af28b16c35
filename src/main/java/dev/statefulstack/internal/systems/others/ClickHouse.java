package dev.statefulstack.internal.systems.others;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.spec.ProbeAdvice;
import dev.statefulstack.internal.systems.spec.Standalone;
import dev.statefulstack.internal.systems.spec.SystemRule;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;

/** ClickHouse and ClickHouse Keeper, with the official images. */
public final class ClickHouse extends OtherServerBase {
    private static final String USERS = "/etc/clickhouse-server/users.d";

    public ClickHouse() {
        super("clickhouse", "clickhouse-server");
    }

    // ClickHouse/ClickHouse docker/server/entrypoint.sh.
    @Override
    public Data data() {
        return new Data("/var/lib/clickhouse", List.of("<path>", "--path"));
    }

    // HTTP, the native protocol, and interserver replication.
    @Override
    public List<Integer> ports() {
        return List.of(8123, 9000, 9009);
    }

    // ClickHouse documentation: replication; SYSTEM statements.
    @Override
    public Standalone standalone() {
        return new Standalone(
                "(?i)keeper|replica|remote_servers",
                "keep one pod: without Keeper in the configuration, the servers do not replicate their tables. Add <zookeeper> and"
                        + " <macros> first");
    }

    @Override
    public List<SystemRule> serverRules() {
        return List.of(
                ProbeAdvice.unsuitable(
                        Rule.warning(
                                "clickhouse-replicas-to-be-ready",
                                "while Keeper restarts, no server is ready and clients reach none, although all could"
                                        + " answer queries",
                                "ClickHouse 18.16.1, tried: 500 without ZooKeeper, while SELECT works"),
                        ProbeAdvice.READINESS,
                        "^/replicas_status",
                        "the probe checks replication",
                        "probe /ping instead"),
                ProbeAdvice.unsuitable(
                        Rule.warning(
                                "clickhouse-replicas-to-live",
                                "while Keeper is unavailable, Kubernetes keeps restarting all servers",
                                "ClickHouse 18.16.1, tried: 500 without ZooKeeper, while SELECT works"),
                        ProbeAdvice.LIVENESS,
                        "^/replicas_status",
                        "the probe checks replication",
                        "probe /ping instead"),
                new SystemRule(
                        Rule.warning(
                                "clickhouse-users-read-only",
                                "with CLICKHOUSE_PASSWORD, the entrypoint writes a user file there, and exits if it cannot",
                                "ClickHouse/ClickHouse docker/server/entrypoint.sh"),
                        server -> cannotWriteUser(server) ? "volumeMounts" : "",
                        "a ConfigMap or Secret is mounted at " + USERS + ", which makes it read-only",
                        "mount single files there with subPath, or remove CLICKHOUSE_PASSWORD and define the user in a"
                                + " file"));
    }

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

    record Running(SystemSpec spec) implements PlanAndOps {
        @Override
        public Fix scaleUp(StatefulSetPair set) {
            return manualSteps(set, "", "Create the replicated tables on %s, or restore them.");
        }

        @Override
        public Fix scaleDown(StatefulSetPair set) {
            return manualSteps(
                    set,
                    "Wait until the other replicas have caught up: SYSTEM SYNC REPLICA.",
                    "Run SYSTEM DROP REPLICA for each table of %s.");
        }

        @Override
        public List<FatalMessage> fatalMessages() {
            return List.of(
                    // logs of ClickHouse 20.11 and 24.12.
                    new FatalMessage(
                            "Listen \\[::1?\\]:\\d+ failed",
                            "the server is configured to listen on IPv6, which this node does not have. Write"
                                    + " <listen_host>0.0.0.0</listen_host> in its configuration, or <listen_try>1</listen_try>"));
        }
    }

    /** Source: ClickHouse documentation: ClickHouse Keeper, reconfiguration. */
    record KeeperRunning(SystemSpec spec) implements PlanAndOps {
        @Override
        public Fix scaleUp(StatefulSetPair set) {
            return manualSteps(
                    set, "Run reconfig. It needs enable_reconfiguration; without it, membership is static.", "");
        }

        @Override
        public Fix scaleDown(StatefulSetPair set) {
            return manualSteps(
                    set, "Run reconfig. It needs enable_reconfiguration; without it, membership is static.", "");
        }
    }
}
