package dev.statefulstack.zookeeper;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.custom.SystemStackBase;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.JvmOptions;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.monitoring.Signals;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.model.BootstrapGate;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.backup.BackupMethod;
import dev.statefulstack.internal.model.backup.Encryption;
import dev.statefulstack.internal.systems.zookeeper.ElectionDefaults;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeper;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeperBackup;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeperConfig;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeperConfigValidator;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeperContract;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeperSecurityMode;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeperSignals;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeperSizing;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeperState;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeperTls;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeperValidator;
import dev.statefulstack.internal.systems.zookeeper.lint.ZooKeeperLint;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BackupSource;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.stack.DevelopmentShape;
import dev.statefulstack.stack.SupportsBackup;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** An Apache ZooKeeper ensemble. The stack computes each server's {@code myid}, the server list and the data directories. */
@CheckReturnValue
public final class ZooKeeperStack extends SystemStackBase<ZooKeeperStack> implements SupportsBackup<ZooKeeperStack> {
    private static final String JMX_DISABLE = "JMXDISABLE";

    private ZooKeeperStack(Options options) {
        super(new ZooKeeperLint(ZooKeeper.SPEC), options);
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
     * Sets a setting of {@code zoo.cfg}, such as {@code snapCount}, or replaces its value. Changing it restarts the servers. Ports,
     * directories and the server list are computed, and cannot be set.
     */
    public ZooKeeperStack config(String key, String value) {
        return put(ZooKeeperConfig.OPTION, entry(key, value), key, value);
    }

    /** Removes a setting that {@link #config} added. */
    public ZooKeeperStack withoutConfig(String key) {
        return unset(ZooKeeperConfig.OPTION, key, "withoutConfig");
    }

    /**
     * Adds one option to the servers' JVM, such as {@code -Djute.maxbuffer=4194304}. It follows the generated options. Calls add
     * up.
     */
    public ZooKeeperStack jvmOption(String option) {
        return put(JvmOptions.OPTION, option, option);
    }

    /** Removes an option that {@link #jvmOption} added. */
    public ZooKeeperStack withoutJvmOption(String option) {
        return unset(JvmOptions.OPTION, option, "withoutJvmOption");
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
    public ZooKeeperStack backup(Backup store) {
        return backup("backup", store);
    }

    @Override
    public ZooKeeperStack restoredFrom(BackupSource source) {
        return restoredFrom("restoredFrom", source);
    }

    @Override
    protected BackupMethod backupMethod(Settings settings, StackModel model) {
        return ZooKeeperBackup.method(settings, model.groups().getFirst());
    }

    @Override
    protected ZooKeeperStack copy(Options options) {
        return new ZooKeeperStack(options);
    }

    @Override
    protected Sizing sizing(Settings settings) {
        return new ZooKeeperSizing(settings);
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
        ZooKeeperTls tls = new ZooKeeperTls(settings.security());
        ZooKeeperConfig config = new ZooKeeperConfig(settings);
        // An address after the semicolon is one without TLS, and Curator would switch its clients to it.
        String server = "server.{id}={host}:{port:server}:{port:leader-election}"
                + (tls.mode().clientTls().acceptsPlaintext() ? ";{port:client}" : "");
        CustomStack described = members.user(settings.user(1000))
                .data("/data")
                .port("client", ZooKeeperTls.CLIENT_PORT)
                .port("server", 2888, Port.Role.PEER)
                .port("leader-election", 3888, Port.Role.PEER)
                // Server ids start at 1, pod ordinals at 0.
                .env("ZOO_SERVERS", Peers.all(server).idBase(1).separatedBy(" "))
                .command(
                        "sh",
                        "-c",
                        before + "export ZOO_MY_ID=$((${POD_NAME##*-} + 1)); exec /docker-entrypoint.sh zkServer.sh"
                                + " start-foreground")
                .env("ZOO_DATA_LOG_DIR", logs)
                // Readiness needs a quorum; liveness does not. A line end can cost an answer: see ZooKeeper.health.
                .readiness(Probe.exec("sh", "-c", "printf srvr | nc localhost " + tls.probePort() + " | grep -q Mode:")
                        .failures(ElectionDefaults.READINESS_FAILURES))
                .liveness(Probe.exec("sh", "-c", "printf ruok | nc localhost " + tls.probePort() + " | grep -q imok")
                        .failures(6));
        for (Map.Entry<String, String> variable : config.variables().entrySet()) {
            described = described.env(variable.getKey(), variable.getValue());
        }
        if (settings.monitoring() != null) {
            described = described.port("metrics", 7000, Port.Role.METRICS);
        }
        for (Storage.Files files : tls.files()) {
            described = described.secretFolder(files.mountPath(), files.object());
        }
        if (tls.isEnabled()) {
            Env flags = tls.clientFlags(SecurePaths.TLS);
            described = described.env(flags.name(), flags.source());
        }
        if (tls.mode().disablesAdminServer() && config.value(ZooKeeperConfig.ADMIN_SERVER) == null) {
            described = described.env(ZooKeeperValidator.ADMIN_SERVER_ENABLED, "false");
        }
        // By default, JMX listens on a random port of all interfaces, without TLS. Source: apache/zookeeper
        // bin/zkServer.sh.
        if (tls.mode().isEnforced() && !configuresJmx(settings)) {
            described = described.env(JMX_DISABLE, "true");
        }
        if (taken) {
            described = described.env("ZOO_DATA_DIR", logs);
        }
        return otherUser ? described.env("ZOO_CONF_DIR", "/tmp/conf").env("ZOOCFGDIR", "/tmp/conf") : described;
    }

    private static boolean configuresJmx(Settings settings) {
        return settings.hasEnv(JMX_DISABLE) || settings.hasEnv("JMXPORT");
    }

    @Override
    protected StackModel complete(StackModel members, Settings settings) {
        ZooKeeperTls tls = new ZooKeeperTls(settings.security());
        // A server reports its mode only after it has stored the leader's data. The client port is open without a
        // quorum.
        BootstrapGate gate = new BootstrapGate(
                "[[ -d ${ZOO_DATA_DIR:-/data}/version-2 ]]",
                "client",
                "printf srvr | timeout 5 nc localhost " + tls.probePort() + " | grep -q Mode:",
                true);
        return gate.applyTo(members).withCertificates(tls.userCertificates());
    }

    @Override
    protected ConfigContract configContract(Settings settings) {
        return ZooKeeperContract.of(settings);
    }

    @Override
    protected Encryption encryption(Settings settings) {
        return new Encryption(
                settings.dns().certificateNames(List.of(Identity.headless(settings.name())), settings.name()),
                EnumSet.of(Certificate.Need.PKCS8, Certificate.Need.COMBINED),
                true);
    }

    @Override
    protected @Nullable DesiredState desiredState(Settings settings, StackModel model) {
        return ZooKeeperSecurityMode.of(settings.security()).hasUsers()
                ? ZooKeeperState.of(settings, model.groups().getFirst())
                : null;
    }

    @Override
    protected Set<String> reservedLogins() {
        return new TreeSet<>(ZooKeeperState.RESERVED);
    }

    @Override
    protected ClientNeeds clientNeeds(Settings settings, Port port) {
        return new ZooKeeperTls(settings.security()).clientNeeds();
    }

    @Override
    protected void check(Settings settings, Report report) {
        super.check(settings, report);
        new ZooKeeperValidator(settings, report).run();
        new ZooKeeperConfigValidator(settings, report).run();
    }

    @Override
    protected Connection connection(Settings settings, Connection common) {
        return common.with("ZNODE", ZooKeeperState.znode(common.login().name()));
    }

    @Override
    protected List<Rule> rules() {
        return Lists.concat(
                super.rules(), Rule.in(ZooKeeperValidator.class, ZooKeeperConfigValidator.class, SettingRules.class));
    }

    @Override
    protected Signals signals(Settings settings) {
        return ZooKeeperSignals.of(settings);
    }
}
