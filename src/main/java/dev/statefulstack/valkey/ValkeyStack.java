package dev.statefulstack.valkey;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.custom.SystemStackBase;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.BackupGap;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.WriteLoss;
import dev.statefulstack.internal.generate.monitoring.Signals;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.model.GrantKind;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Lifecycle;
import dev.statefulstack.internal.model.MembersFile;
import dev.statefulstack.internal.model.PermissionBase;
import dev.statefulstack.internal.model.PodRole;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.backup.BackupMethod;
import dev.statefulstack.internal.model.backup.Encryption;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.systems.valkey.Valkey;
import dev.statefulstack.internal.systems.valkey.ValkeyBackup;
import dev.statefulstack.internal.systems.valkey.ValkeyConnection;
import dev.statefulstack.internal.systems.valkey.ValkeyContract;
import dev.statefulstack.internal.systems.valkey.ValkeyDurability;
import dev.statefulstack.internal.systems.valkey.ValkeyFiles;
import dev.statefulstack.internal.systems.valkey.ValkeyFiles.Role;
import dev.statefulstack.internal.systems.valkey.ValkeyOptions;
import dev.statefulstack.internal.systems.valkey.ValkeyPermission;
import dev.statefulstack.internal.systems.valkey.ValkeyProxy;
import dev.statefulstack.internal.systems.valkey.ValkeySecurityMode;
import dev.statefulstack.internal.systems.valkey.ValkeySignals;
import dev.statefulstack.internal.systems.valkey.ValkeySizing;
import dev.statefulstack.internal.systems.valkey.ValkeyUsers;
import dev.statefulstack.internal.systems.valkey.ValkeyValidator;
import dev.statefulstack.internal.systems.valkey.lint.ValkeyLint;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BackupSource;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.stack.DevelopmentShape;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.SupportsBackup;
import dev.statefulstack.stack.SupportsWriteLoss;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Valkey or Redis with a primary, replicas, and three Sentinels that name the primary.
 *
 * <p>It syncs each write, and waits for an unavailable primary unless it {@link #mayLoseWrites}.
 *
 * <p>It always requires a password. With {@code replicas(1)}, it is a single server without Sentinels.
 */
@CheckReturnValue
public final class ValkeyStack extends SystemStackBase<ValkeyStack>
        implements SupportsBackup<ValkeyStack>, SupportsWriteLoss<ValkeyStack> {

    /** The Redis series with the longest upstream support. */
    private static final String REDIS_IMAGE = Valkey.REDIS_RELEASES.defaultImage();

    /** Each probe starts the CLI several times, which is most of what an idle stack costs. */
    private static final int PROBE_SECONDS = 30;

    private static final String SH = "sh";

    private static final String OF_PASSWORD =
            "the password of servers and clients, without quotes, spaces, # and backslashes";

    /** What the objects are named after. It does not follow the image, because selectors are immutable. */
    private final SystemSpec system;

    private ValkeyStack(SystemSpec system, Options options) {
        // A port has one protocol.
        super(
                new ValkeyLint(system),
                withDefaultAdminPassword(
                        withPreparation(options, Preparation.NONE),
                        new Env.SecretKey(options.stack(), "password", OF_PASSWORD)));
        this.system = system;
    }

    /** Creates a Valkey stack named {@code name}, which is also the name of its StatefulSet and Sentinel's master name. */
    public static ValkeyStack named(String name) {
        return new ValkeyStack(
                Valkey.SPEC,
                options(name, Valkey.VALKEY_RELEASES.defaultImage(), "10Gi", "500m", ValkeySizing.DEFAULT_MEMORY));
    }

    /** Creates the same stack with the Redis image. Labels, ports and files are named after Redis. */
    public static ValkeyStack redis(String name) {
        return new ValkeyStack(Valkey.REDIS, options(name, REDIS_IMAGE, "10Gi", "500m", ValkeySizing.DEFAULT_MEMORY));
    }

    /**
     * Reads the password of the administrator {@code default}, which servers and Sentinels also use with each other, from a Secret key. It
     * must not contain quotes, spaces, {@code #} or backslashes. Default: the key {@code password} of the Secret named after the stack.
     */
    @Override
    public ValkeyStack adminPassword(String secret, String key) {
        return adminPassword(secret, key, OF_PASSWORD);
    }

    /**
     * Enables TLS for client, replication and Sentinel traffic. {@link #certificateNames} lists the DNS names that the certificate
     * must cover.
     *
     * @param secret an existing Secret of type {@code kubernetes.io/tls} with the keys {@code tls.crt}, {@code tls.key}
     *     and {@code ca.crt}, as cert-manager creates it
     */
    @Override
    public ValkeyStack tls(String secret) {
        return super.tls(secret);
    }

    /**
     * Uses cert-manager to issue and renew the certificate, which clients and replicas both see. It overwrites the Secret's contents.
     *
     * @param issuer a private CA, because public CAs do not sign cluster-internal names
     */
    @Override
    public ValkeyStack certificateFrom(Issuer issuer) {
        return super.certificateFrom(issuer);
    }

    /**
     * Disables persistence, for a cache: a restarted server resyncs from the others. When memory is full, the least recently used
     * keys are evicted ({@code allkeys-lru}). It implies {@link #mayLoseWrites}.
     */
    public ValkeyStack withoutDisk() {
        return record(ValkeyOptions.WITHOUT_DISK, true);
    }

    /**
     * Lets the Sentinels promote a replica five seconds after the primary stops answering, and syncs writes once a second. A failure
     * can then lose acknowledged writes.
     */
    @Override
    public ValkeyStack mayLoseWrites() {
        return record(WriteLoss.ACCEPTED, true);
    }

    /** Undoes {@link #mayLoseWrites}, also that of the stack's environment. A cache still implies it. */
    @Override
    public ValkeyStack withoutMayLoseWrites() {
        return record(WriteLoss.REFUSED, false);
    }

    /**
     * Adds two HAProxy pods that route connections to the primary, for clients that do not support Sentinel.
     * {@link #clientView} then returns their address.
     *
     * @param image an official HAProxy image, such as {@code haproxy:3.2.27}
     */
    public ValkeyStack proxy(String image) {
        return set(ValkeyOptions.PROXY, image);
    }

    /** Undoes {@link #proxy}. */
    public ValkeyStack withoutProxy() {
        return unset(ValkeyOptions.PROXY);
    }

    /**
     * Adds a Prometheus exporter for each server, on port 9121. The exporters run in separate pods, so upgrading them
     * restarts no server.
     *
     * @param image a redis_exporter image, such as {@code oliver006/redis_exporter:v1.86.0}
     */
    public ValkeyStack metrics(String image) {
        return set(ValkeyOptions.METRICS, image);
    }

    /** Undoes {@link #metrics}. */
    public ValkeyStack withoutMetrics() {
        return unset(ValkeyOptions.METRICS);
    }

    /**
     * Sets a directive in the server's configuration file, overriding a computed or earlier value. Repeatable directives, such as
     * {@code rename-command}, are appended instead.
     *
     * @param value the directive's arguments as in that file, where spaces separate them and quotes group them
     */
    public ValkeyStack config(String key, String value) {
        return key != null && key.matches(ValkeyOptions.REPEATED)
                ? add(ValkeyOptions.CONFIG, entry(key, value), key, value)
                : put(ValkeyOptions.CONFIG, entry(key, value), key, value);
    }

    /** Removes a setting that {@link #config} added. */
    public ValkeyStack withoutConfig(String key) {
        return unset(ValkeyOptions.CONFIG, key, "withoutConfig");
    }

    /**
     * Returns the DNS names that the certificate of {@link #tls} must cover. The certificate stays valid when you scale the stack.
     *
     * @throws InvalidStackException if there is a finding of severity error
     */
    @Override
    public List<String> certificateNames() {
        return super.certificateNames();
    }

    /** Replicas use the clients' port, and authenticate with the administrator's password, so members have no certificate of their own. */
    @Override
    protected ConfigContract configContract(Settings settings) {
        return ValkeyContract.of(settings, files(settings));
    }

    @Override
    protected Encryption encryption(Settings settings) {
        // Servers use the same certificate as TLS servers and as TLS clients.
        return new Encryption(
                ValkeyOptions.certificateNames(settings.name(), settings.dns()),
                EnumSet.of(Certificate.Need.CLIENT, Certificate.Need.ISSUER),
                false);
    }

    @Override
    protected boolean authenticates(Settings settings) {
        return true;
    }

    @Override
    protected Set<String> reservedLogins() {
        return Collections.singleton(ValkeyOptions.ADMINISTRATOR);
    }

    @Override
    protected PermissionBase permission(String text) {
        return new ValkeyPermission(text);
    }

    @Override
    protected boolean hasGrant(GrantKind kind) {
        return kind == GrantKind.ALL_KEYS || kind == GrantKind.LIST_KEYS;
    }

    @Override
    public ValkeyStack backup(Backup store) {
        return backup("backup", store);
    }

    @Override
    public ValkeyStack restoredFrom(BackupSource source) {
        return restoredFrom("restoredFrom", source);
    }

    @Override
    protected @Nullable BackupMethod backupMethod(Settings settings, StackModel model) {
        return backupGap(settings) == null
                ? ValkeyBackup.method(settings, model.groups().getFirst(), files(settings))
                : null;
    }

    @Override
    protected boolean keepsData(Settings settings) {
        return settings.options().find(ValkeyOptions.WITHOUT_DISK) == null;
    }

    @Override
    protected @Nullable BackupGap backupGap(Settings settings) {
        return keepsData(settings)
                ? null
                : new BackupGap(
                        true, "a cache without a disk has no backups", "remove .withoutDisk() if its data matters");
    }

    @Override
    protected ValkeyStack copy(Options options) {
        return new ValkeyStack(system, options);
    }

    @Override
    protected Sizing sizing(Settings settings) {
        return new ValkeySizing(settings);
    }

    @Override
    protected DevelopmentShape development(DevelopmentShape shape) {
        return shape.size("256Mi")
                .reset(ValkeyOptions.PROXY)
                .resetLocally(ValkeyOptions.METRICS)
                .resetKeys(
                        ValkeyOptions.CONFIG,
                        "maxmemory|maxclients|client-output-buffer-limit|min-(replicas|slaves)-to-write|repl-backlog-size");
    }

    /** Servers, Sentinels and proxies require the same credentials. */
    @Override
    protected ClientNeeds clientNeeds(Settings settings, Port port) {
        Security security = settings.security();
        Map<String, ClientNeeds.User> users = security.users(null);
        users.putAll(ClientNeeds.only(ValkeyOptions.ADMINISTRATOR, security.adminPassword()));
        String tls = security.tlsSecret();
        return ClientNeeds.of(
                tls == null ? "redis" : "rediss",
                tls,
                users,
                "call .secure() or .tls(secret) to encrypt, .login(name) for a user");
    }

    @Override
    protected Connection connection(Settings settings, Connection common) {
        return ValkeyConnection.of(settings, common);
    }

    @Override
    protected List<Rule> rules() {
        return Lists.concat(super.rules(), Rule.in(ValkeyValidator.class, SettingRules.class));
    }

    @Override
    protected void check(Settings settings, Report report) {
        super.check(settings, report);
        new ValkeyValidator(settings, report).run();
    }

    /** Source: release notes of Redis 7.0, shutdown-on-sigterm. */
    @Override
    protected Version oldestVersion() {
        return Version.of(7, 0, 0);
    }

    /** Returns false: only Sentinels vote, and there are always three. */
    @Override
    protected boolean hasQuorum() {
        return false;
    }

    @Override
    protected PodRole role(Settings settings) {
        return PodRole.component("server");
    }

    private ValkeyFiles files(Settings settings) {
        return new ValkeyFiles(system.name(), settings);
    }

    /** What servers and Sentinels have in common. */
    private CustomStack common(CustomStack pod, Settings settings) {
        String tls = settings.security().tlsSecret();
        CustomStack common = pod.user(settings.user(999))
                .readOnlyRoot()
                .env("REDISCLI_AUTH", settings.security().adminPassword());
        return tls == null ? common : common.secretFolder(files(settings).tls(), tls);
    }

    @Override
    protected CustomStack members(CustomStack members, Settings settings) {
        ValkeyFiles files = files(settings);
        CustomStack server = common(members, settings)
                .port(system.name(), 6379)
                .file(files.settingsFile(), files.configuration())
                .file(files.path(ValkeyFiles.RESPONDS), files.responds());
        // Even without persistence, a replica writes the RDB of a full sync to a file first.
        boolean hasDisk = settings.options().find(ValkeyOptions.WITHOUT_DISK) == null;
        server = hasDisk
                ? server.data("/data").file(files.path("aof.sh"), files.aof())
                : server.scratch("/data", settings.resources().memory());
        Probe responds =
                Probe.exec(SH, files.path(ValkeyFiles.RESPONDS), "6379").timeout(15);
        if (settings.replicas() == 1) {
            Probe ping =
                    Probe.exec(SH, "-c", "[ \"$(" + files.program + "-cli" + files.cliOptions() + " ping)\" = PONG ]");
            return withSingleCommand(server, settings, hasDisk)
                    .startup(Lifecycle.patient(ping.every(5)))
                    .readiness(ping)
                    .liveness(responds.every(PROBE_SECONDS).failures(3));
        }
        server = withSentinelSupport(server, settings)
                .file(files.path("start.sh"), files.start())
                .file(files.path("settings.sh"), files.variables(ValkeyFiles.Role.SERVER))
                .port("bootstrap-gate", ValkeyFiles.GATE_PORT, Port.Role.PEER)
                .file(files.path("gate.sh"), files.gate())
                .file(files.path("ready.sh"), files.script("ready.sh"))
                .file(files.path("alive.sh"), files.script("alive.sh"))
                .file(files.path("before-stop.sh"), files.failoverScript("before-stop.sh"));
        for (String script : files.isDurable ? List.of("report.sh") : List.of("candidate.sh", "successor.sh")) {
            server = server.file(files.path(script), files.script(script));
        }
        return files.withCommand(server, Role.SERVER, SH, files.path("start.sh"))
                .startup(Lifecycle.patient(responds.every(5)))
                .readiness(files.catchUp().probe(SH).timeout(15).failures(2))
                // Tolerates a minute of failures: Sentinel's own reconfiguration takes up to half of that.
                .liveness(Probe.exec(SH, files.path("alive.sh"))
                        .every(PROBE_SECONDS)
                        .timeout(15)
                        .failures(3))
                .beforeStop(SH, files.path("before-stop.sh"))
                .grace(60);
    }

    private CustomStack withSingleCommand(CustomStack server, Settings settings, boolean hasDisk) {
        ValkeyFiles files = files(settings);
        List<String> command = new ArrayList<>(hasDisk ? List.of(SH, files.path("aof.sh")) : List.of());
        command.addAll(List.of(files.program + "-server", files.settingsFile()));
        if (ValkeyUsers.exist(settings.security())) {
            String script = files.path("single.sh");
            command.addAll(0, List.of(SH, script));
            return files.withCommand(
                    server.file(script, Template.load("valkey/single.sh").fill()),
                    Role.SERVER,
                    command.toArray(String[]::new));
        }
        String password = "$(REDISCLI_AUTH)";
        return server.command(command.toArray(String[]::new))
                .arg("--requirepass")
                .arg(password)
                // Lets it replicate from another server, as in a migration.
                .arg("--masterauth")
                .arg(password);
    }

    /** What a Sentinel needs, and a pod that queries Sentinels. */
    private CustomStack withSentinelSupport(CustomStack pod, Settings settings) {
        ValkeyFiles files = files(settings);
        CustomStack supported = files.isDurable
                ? pod.file(files.path(ValkeyDurability.SCRIPT), files.failoverScript(ValkeyDurability.SCRIPT))
                : pod;
        return supported
                .env("SELF", Peers.self("{host}"))
                // Sentinel blocks while it waits for DNS.
                .env("RES_OPTIONS", "timeout:1 attempts:2")
                .file(files.path("lib.sh"), files.library())
                // Sentinels need up to 15 seconds to find a pod that has a new address.
                .minReady(20);
    }

    /** Clients query Sentinel for the primary, or use the proxies: no Service selector can tell the primary from the replicas. */
    @Override
    protected StackModel complete(StackModel members, Settings settings) {
        String exporter = settings.options().find(ValkeyOptions.METRICS);
        if (exporter == null && settings.monitoring() != null) {
            exporter = ValkeySignals.EXPORTER;
        }
        Identity servers = members.groups().getFirst().identity();
        ValkeyFiles files = files(settings);
        Security security = settings.security();
        List<Storage.Files> ca =
                ValkeySecurityMode.of(security).hasMonitoringUser() ? List.of(security.caFiles()) : List.of();
        StackModel model = mount(
                settings.replicas() == 1 ? members : MembersFile.mountIn(members, servers),
                files.users(Role.SERVER).mounts());
        model = exporter == null ? model : model.with(mount(planOf(exporters(exporter, settings)), ca));
        if (settings.replicas() == 1) {
            return model;
        }
        model = model.without(ServiceModel.Kind.CLIENTS);
        String proxy = settings.options().find(ValkeyOptions.PROXY);
        if (proxy != null) {
            model = model.with(mount(planOf(proxies(proxy, settings)), ca).stateless());
        }
        StackModel sentinels = MembersFile.mountIn(planOf(sentinels(settings)), servers);
        return model.with(mount(sentinels, files.users(Role.SENTINEL).mounts()));
    }

    /** Adds mounts to the only group of a model. */
    private static StackModel mount(StackModel model, List<Storage.Files> mounts) {
        Group group = model.groups().getFirst();
        Storage storage = group.storage();
        List<Storage.Files> files = new ArrayList<>(storage.files());
        files.addAll(mounts);
        return model.withGroups(List.of(group.withStorage(new Storage(storage.claims(), storage.scratch(), files))));
    }

    private CustomStack sentinels(Settings settings) {
        ValkeyFiles files = files(settings);
        // Not a TCP probe: with TLS, a server logs an error for each connection without a handshake.
        Probe pong = Probe.exec(SH, "-c", ". " + files.path("lib.sh") + "; [ \"$(ask 127.0.0.1 26379 ping)\" = PONG ]");
        CustomStack sentinel = withSentinelSupport(
                        common(componentStack(settings, ValkeySizing.SENTINEL), settings), settings)
                .replicas(ValkeyFiles.SENTINELS)
                .cpu("100m")
                .memory(new ValkeySizing(settings).sentinelMemory())
                .port("sentinel", 26379)
                .file(files.path("sentinel.sh"), files.sentinel())
                .file(files.path("settings.sh"), files.variables(ValkeyFiles.Role.SENTINEL))
                .file(files.path(ValkeyFiles.RESPONDS), files.responds())
                .file(files.path("alive.sh"), files.script("sentinel-alive.sh"))
                .readiness(pong.every(PROBE_SECONDS).failures(2))
                // The other two Sentinels can fail over while one hangs.
                .liveness(Probe.exec(SH, files.path("alive.sh"))
                        .every(2 * PROBE_SECONDS)
                        .timeout(15)
                        .failures(3))
                .grace(10);
        sentinel = files.withCommand(sentinel, Role.SENTINEL, SH, files.path("sentinel.sh"));
        return settings.options().find(ValkeyOptions.WITHOUT_DISK) == null
                ? sentinel.storage("1Gi").data("/data")
                : sentinel.scratch("/data");
    }

    private CustomStack proxies(String image, Settings settings) {
        CustomStack pod = componentStack(settings, "proxy");
        Security security = settings.security();
        CustomStack proxy = ValkeySecurityMode.of(security).hasMonitoringUser()
                ? pod.readOnlyRoot().env(ValkeyProxy.PASSWORD, security.monitoringPassword())
                : common(pod, settings);
        ValkeyProxy haproxy = new ValkeyProxy(settings, files(settings));
        return proxy.image(image)
                .user(99)
                .replicas(ValkeyProxy.REPLICAS)
                .cpu("100m")
                .memory(haproxy.memory())
                .port(system.name(), 6379)
                .port("metrics", 8404, Port.Role.METRICS)
                .readiness(Probe.http("metrics", "/ready"))
                .env("POD_IP", Env.Self.ADDRESS)
                .file("/etc/haproxy/haproxy.cfg", haproxy.configuration())
                .command("haproxy", "-f", "/etc/haproxy/haproxy.cfg")
                .grace(10);
    }

    /** Each exporter scrapes the server with the same ordinal. */
    private CustomStack exporters(String image, Settings settings) {
        Security security = settings.security();
        boolean hasOwnUser = ValkeySecurityMode.of(security).hasMonitoringUser();
        String tls = security.tlsSecret();
        String server = settings.dns().member(settings.name() + "-$(ORDINAL)", Identity.headless(settings.name()));
        CustomStack exporter = componentStack(settings, "metrics")
                .image(image)
                .user(59000)
                .readOnlyRoot()
                .cpu("50m")
                .memory("64Mi")
                .port("metrics", 9121, Port.Role.METRICS)
                .readiness(Probe.http("metrics", "/health"))
                .env("ORDINAL", Env.Self.ORDINAL)
                .env("REDIS_ADDR", (tls == null ? "redis://" : "rediss://") + server + ":6379")
                .env("REDIS_PASSWORD", hasOwnUser ? security.monitoringPassword() : security.adminPassword());
        if (tls != null) {
            exporter = exporter.env(
                    "REDIS_EXPORTER_TLS_CA_CERT_FILE", files(settings).clientsCa());
            exporter = hasOwnUser
                    ? exporter.env("REDIS_USER", Security.MONITORING_USER)
                            // The user may not read the configuration.
                            .env("REDIS_EXPORTER_CONFIG_COMMAND", "-")
                    : exporter.secretFolder(files(settings).tls(), tls);
        }
        // That endpoint sends the password to any address that the caller names.
        return exporter.env("REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT", "true");
    }

    @Override
    protected Signals signals(Settings settings) {
        return ValkeySignals.of(system.name(), settings);
    }
}
