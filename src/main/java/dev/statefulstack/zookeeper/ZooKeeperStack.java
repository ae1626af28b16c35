package dev.statefulstack.zookeeper;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.custom.SystemStackBase;
import dev.statefulstack.monitoring.Signals;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.BootstrapGate;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.plan.Plan;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.stack.DevelopmentShape;
import dev.statefulstack.stack.Options;
import dev.statefulstack.stack.Settings;

/** An Apache ZooKeeper ensemble. The stack computes each server's {@code myid}, the server list and the data directories. */
@CheckReturnValue
public final class ZooKeeperStack extends SystemStackBase<ZooKeeperStack> {
    /** The Prometheus metrics provider, which listens on port 7000. Source: ZooKeeper Monitor Guide. */
    private static final String METRICS =
            "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";

    /** A server reports its mode only after it has stored the leader's data. The client port is open without a quorum. */
    private static final BootstrapGate GATE = new BootstrapGate(
            "[[ -d ${ZOO_DATA_DIR:-/data}/version-2 ]]",
            "client",
            "echo srvr | timeout 5 nc localhost 2181 | grep -q Mode:",
            true);

    private ZooKeeperStack(Options options) {
        super(ZooKeeper.SPEC, options);
    }

    /** Creates a ZooKeeper stack. Its client Service and StatefulSet are also called {@code name}. */
    public static ZooKeeperStack named(String name) {
        return new ZooKeeperStack(options(name, ZooKeeper.SPEC.defaultImage(), "10Gi", "500m", "2Gi"));
    }

    /** Returns the connect string for clients: {@code zookeeper.production.svc.cluster.local:2181}. */
    public String connectString() {
        return clientView().address();
    }

    /**
     * Migrates a release of Bitnami's Helm chart in place: reuses its PVCs and replaces its pods in a rolling update. Name
     * the stack after the release's client Service, and set {@link #image} to the version that is running.
     *
     * <p>The stack keeps the chart's selectors, labels, user id and directories.
     */
    public ZooKeeperStack takesOver(BitnamiRelease release) {
        return takeOver(release);
    }

    @Override
    protected ZooKeeperStack copy(Options options) {
        return new ZooKeeperStack(options);
    }

    @Override
    protected DevelopmentShape development(DevelopmentShape shape) {
        // zkServer.sh reads the maximum heap from this variable, in megabytes.
        return shape.size("512Mi").env("ZK_SERVER_HEAP", "256");
    }

    @Override
    protected CustomStack members(CustomStack members, Settings settings) {
        boolean taken = settings.release() != null;
        // Bitnami's chart keeps snapshots and transaction logs in one directory, and the server does not start if they
        // are separated later.
        String logs = taken ? "/data/data" : "/data/log";
        // Only the image's default user can write to /conf. Source: 31z4/zookeeper-docker 3.9.4/Dockerfile.
        boolean otherUser = taken || settings.target().assignsUserIds();
        String before = otherUser ? "cp -R /conf /tmp; " : "";
        CustomStack described = members.user(settings.user(1000))
                .data("/data")
                .port("client", 2181)
                .port("server", 2888, Port.Role.PEER)
                .port("leader-election", 3888, Port.Role.PEER)
                // Server ids start at 1, pod ordinals at 0.
                .env(
                        "ZOO_SERVERS",
                        Peers.all("server.{id}={host}:{port:server}:{port:leader-election};{port:client}")
                                .idBase(1)
                                .separatedBy(" "))
                .command(
                        "sh",
                        "-c",
                        before + "export ZOO_MY_ID=$((${POD_NAME##*-} + 1)); exec /docker-entrypoint.sh zkServer.sh"
                                + " start-foreground")
                .env("ZOO_DATA_LOG_DIR", logs)
                .env(
                        "ZOO_CFG_EXTRA",
                        "quorumListenOnAllIPs=true" + (settings.monitoring() == null ? "" : " " + METRICS))
                .env("ZOO_STANDALONE_ENABLED", "false")
                .env("ZOO_4LW_COMMANDS_WHITELIST", "srvr,ruok,mntr")
                .env("ZOO_AUTOPURGE_PURGEINTERVAL", "24")
                // Readiness needs a quorum; liveness does not.
                .readiness(Probe.exec("sh", "-c", "echo srvr | nc localhost 2181 | grep -q Mode:"))
                .liveness(Probe.exec("sh", "-c", "echo ruok | nc localhost 2181 | grep -q imok")
                        .failures(6));
        if (settings.monitoring() != null) {
            described = described.port("metrics", 7000, Port.Role.METRICS);
        }
        if (taken) {
            described = described.env("ZOO_DATA_DIR", logs);
        }
        return otherUser ? described.env("ZOO_CONF_DIR", "/tmp/conf").env("ZOOCFGDIR", "/tmp/conf") : described;
    }

    @Override
    protected Plan complete(Plan members, Settings settings) {
        return GATE.applyTo(members);
    }

    @Override
    protected Signals signals(Settings settings) {
        return ZooKeeperSignals.ALL;
    }
}
