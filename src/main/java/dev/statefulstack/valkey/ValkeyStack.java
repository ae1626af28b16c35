package dev.statefulstack.valkey;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.custom.SystemStackBase;
import dev.statefulstack.monitoring.Signals;
import dev.statefulstack.plan.Certificate;
import dev.statefulstack.plan.ClientNeeds;
import dev.statefulstack.plan.Dns;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Identity;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.MemberList;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.plan.Plan;
import dev.statefulstack.plan.PodRole;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.plan.ServicePlan;
import dev.statefulstack.plan.Version;
import dev.statefulstack.rules.SettingRules;
import dev.statefulstack.stack.DevelopmentShape;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.KeyValue;
import dev.statefulstack.stack.Option;
import dev.statefulstack.stack.Options;
import dev.statefulstack.stack.Settings;
import dev.statefulstack.system.SystemSpec;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;

/**
 * Valkey or Redis with a primary, replicas, and three Sentinels for automatic failover.
 *
 * <p>It needs an existing Secret with the password for servers and clients. With {@code replicas(1)}, it is a single server
 * without Sentinels.
 */
@CheckReturnValue
public final class ValkeyStack extends SystemStackBase<ValkeyStack> {
    private static final Option<Env.SecretKey> PASSWORD = Option.of("password");
    static final Option<Env.SecretKey> TLS = Option.of("tls");
    static final Option<Boolean> WITHOUT_DISK = Option.of("withoutDisk");
    static final Option<String> PROXY = Option.of("proxy");
    static final Option<String> METRICS = Option.of("metrics");
    static final Option<KeyValue> CONFIG = Option.of("config");

    /** The Redis series with the longest upstream support. */
    private static final String REDIS_IMAGE = Valkey.REDIS_RELEASES.defaultImage();

    private static final String SH = "sh";

    private static final String OF_PASSWORD =
            "the password of servers and clients, without quotes, spaces, # and backslashes";

    /** Directives that may appear several times. */
    static final String REPEATED = "rename-command|loadmodule|client-output-buffer-limit|user";

    /** What the objects are named after. It does not follow the image, because selectors are immutable. */
    private final SystemSpec system;

    private ValkeyStack(SystemSpec system, Options options) {
        super(system, options.withDefault(PASSWORD, new Env.SecretKey(options.stack(), "password", OF_PASSWORD)));
        this.system = system;
    }

    /** Creates a Valkey stack named {@code name}, which is also the name of its StatefulSet and Sentinel's master name. */
    public static ValkeyStack named(String name) {
        return new ValkeyStack(
                Valkey.SPEC, options(name, Valkey.VALKEY_RELEASES.defaultImage(), "10Gi", "500m", "1Gi"));
    }

    /** Creates the same stack with the Redis image. Labels, ports and files are named after Redis. */
    public static ValkeyStack redis(String name) {
        return new ValkeyStack(Valkey.REDIS, options(name, REDIS_IMAGE, "10Gi", "500m", "1Gi"));
    }

    /**
     * Reads the password for servers, Sentinels and clients from a Secret key. It must not contain quotes, spaces, {@code #} or
     * backslashes. Default: the key {@code password} of the Secret named after the stack.
     */
    public ValkeyStack password(String secret, String key) {
        return record(PASSWORD, Env.SecretKey.of(secret, key, OF_PASSWORD), secret, key);
    }

    /**
     * Enables TLS for client, replication and Sentinel traffic. {@link #certificateNames} lists the DNS names that the certificate
     * must cover.
     *
     * @param secret an existing Secret of type {@code kubernetes.io/tls} with the keys {@code tls.crt}, {@code tls.key}
     *     and {@code ca.crt}, as cert-manager creates it
     */
    public ValkeyStack tls(String secret) {
        return record(TLS, Env.SecretKey.of(secret, "tls.crt"), secret);
    }

    /**
     * Uses cert-manager to issue and renew the certificate of {@link #tls}, with the names, key and usages that the servers need.
     * It overwrites the Secret's contents.
     *
     * @param issuer a private CA, because public CAs do not sign cluster-internal names
     */
    public ValkeyStack certificateFrom(Issuer issuer) {
        return issuer(issuer);
    }

    /**
     * Disables persistence, for a cache: a restarted server resyncs from the others. When memory is full, the least recently used
     * keys are evicted ({@code allkeys-lru}).
     */
    public ValkeyStack withoutDisk() {
        return record(WITHOUT_DISK, true);
    }

    /**
     * Adds two HAProxy pods that route connections to the primary, for clients that do not support Sentinel.
     * {@link #clientView} then returns their address.
     *
     * @param image an official HAProxy image, such as {@code haproxy:3.2}
     */
    public ValkeyStack proxy(String image) {
        return set(PROXY, image);
    }

    /**
     * Adds a Prometheus exporter for each server, on port 9121. The exporters run in separate pods, so upgrading them
     * restarts no server.
     *
     * @param image a redis_exporter image, such as {@code oliver006/redis_exporter:v1.80.0}
     */
    public ValkeyStack metrics(String image) {
        return set(METRICS, image);
    }

    /**
     * Sets a directive in the server's configuration file, overriding a computed or earlier value. Repeatable directives, such as
     * {@code rename-command}, are appended instead.
     */
    public ValkeyStack config(String key, String value) {
        return key != null && key.matches(REPEATED)
                ? add(CONFIG, entry(key, value), key, value)
                : put(CONFIG, entry(key, value), key, value);
    }

    /**
     * Returns the DNS names that the certificate of {@link #tls} must cover. The certificate stays valid when you scale the stack.
     *
     * @throws InvalidStackException if there is a finding of severity error
     */
    public List<String> certificateNames() {
        return certificateNames(settings());
    }

    private static List<String> certificateNames(Settings settings) {
        return certificateNames(settings.name(), settings.dns());
    }

    /** Includes Sentinels and proxies even if there are none, so that the certificate stays valid when they are added. */
    static List<String> certificateNames(String name, Dns dns) {
        String sentinel = name + "-sentinel";
        List<String> headless = List.of(Identity.headless(name), Identity.headless(sentinel));
        List<String> names = dns.certificateNames(headless, name, sentinel, name + "-proxy");
        // Scripts connect to the server in their own pod.
        names.addAll(List.of("localhost", "127.0.0.1"));
        return names;
    }

    @Override
    protected ValkeyStack copy(Options options) {
        return new ValkeyStack(system, options);
    }

    @Override
    protected DevelopmentShape development(DevelopmentShape shape) {
        return shape.size("128Mi")
                .reset(PROXY)
                .resetKeys(CONFIG, "maxmemory|min-(replicas|slaves)-to-write|repl-backlog-size");
    }

    /** Servers, Sentinels and proxies require the same credentials. */
    @Override
    protected ClientNeeds clientNeeds(Settings settings, Port port) {
        Env.SecretKey tls = settings.options().find(TLS);
        return ClientNeeds.of(
                tls == null ? "redis" : "rediss",
                tls == null ? null : tls.secret(),
                ClientNeeds.only("default", settings.options().get(PASSWORD)),
                "call .tls(secret) to encrypt, .password(secret, key) for the password");
    }

    @Override
    protected List<Rule> rules() {
        List<Rule> rules = new ArrayList<>(super.rules());
        rules.addAll(Rule.in(ValkeyValidator.class, SettingRules.class));
        return rules;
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
        Env.SecretKey tls = settings.options().find(TLS);
        CustomStack common = pod.user(settings.user(999))
                .readOnlyRoot()
                .env("REDISCLI_AUTH", settings.options().get(PASSWORD));
        return tls == null ? common : common.secretFolder(files(settings).tls(), tls.secret());
    }

    @Override
    protected CustomStack members(CustomStack members, Settings settings) {
        ValkeyFiles files = files(settings);
        CustomStack server =
                common(members, settings).port(system.name(), 6379).file(files.settingsFile(), files.configuration());
        // Even without persistence, a replica writes the RDB of a full sync to a file first.
        boolean hasDisk = settings.options().find(WITHOUT_DISK) == null;
        server = hasDisk
                ? server.data("/data").file(files.path("aof.sh"), files.aof())
                : server.scratch("/data", settings.resources().memory());
        if (settings.replicas() == 1) {
            Probe ping =
                    Probe.exec(SH, "-c", "[ \"$(" + files.program + "-cli" + files.cliOptions() + " ping)\" = PONG ]");
            String password = "$(REDISCLI_AUTH)";
            String program = files.program + "-server";
            server = hasDisk
                    ? server.command(SH, files.path("aof.sh"), program, files.settingsFile())
                    : server.command(program, files.settingsFile());
            return server.arg("--requirepass")
                    .arg(password)
                    // Lets it replicate from another server, as in a migration.
                    .arg("--masterauth")
                    .arg(password)
                    .startup(ping.every(5).failures(120))
                    .readiness(ping)
                    .liveness(ping.failures(6));
        }
        return withSentinelSupport(server, settings)
                .file(files.path("start.sh"), files.start())
                .port("bootstrap-gate", ValkeyFiles.GATE_PORT, Port.Role.PEER)
                .file(files.path("gate.sh"), files.gate())
                .file(files.path("candidate.sh"), files.script("candidate.sh"))
                .file(files.path("ready.sh"), files.script("ready.sh"))
                .file(files.path("alive.sh"), files.script("alive.sh"))
                .file(files.path("before-stop.sh"), files.beforeStop())
                .command(SH, files.path("start.sh"))
                .startup(Probe.exec(SH, files.path("alive.sh"))
                        .every(5)
                        .timeout(10)
                        .failures(120))
                .readiness(Probe.exec(SH, files.path("ready.sh")).every(5))
                // Tolerates a minute of failures: Sentinel's own reconfiguration takes up to half of that.
                .liveness(Probe.exec(SH, files.path("alive.sh")).timeout(10).failures(6))
                .beforeStop(SH, files.path("before-stop.sh"))
                .grace(60);
    }

    /** What a Sentinel needs, and a pod that queries Sentinels. */
    private CustomStack withSentinelSupport(CustomStack pod, Settings settings) {
        ValkeyFiles files = files(settings);
        return pod.env("SELF", Peers.self("{host}"))
                // Sentinel blocks while it waits for DNS.
                .env("RES_OPTIONS", "timeout:1 attempts:2")
                .file(files.path("lib.sh"), files.library())
                // Sentinels need up to 15 seconds to find a pod that has a new address.
                .minReady(20);
    }

    /** Clients query Sentinel for the primary, or use the proxies: no Service selector can tell the primary from the replicas. */
    @Override
    protected Plan complete(Plan members, Settings settings) {
        String exporter = settings.options().find(METRICS);
        if (exporter == null && settings.monitoring() != null) {
            exporter = ValkeySignals.EXPORTER;
        }
        Identity servers = members.groups().get(0).identity();
        Plan plan = settings.replicas() == 1 ? members : MemberList.mountIn(members, servers);
        plan = exporter == null ? plan : plan.with(planOf(exporters(exporter, settings)));
        Env.SecretKey tls = settings.options().find(TLS);
        if (tls != null) {
            // Servers use the same certificate as TLS servers and as TLS clients.
            plan = plan.withCertificates(List.of(settings.certificate(
                    tls.secret(),
                    certificateNames(settings),
                    EnumSet.of(Certificate.Need.CLIENT, Certificate.Need.ISSUER))));
        }
        if (settings.replicas() == 1) {
            return plan;
        }
        plan = plan.without(ServicePlan.Kind.CLIENTS);
        String proxy = settings.options().find(PROXY);
        if (proxy != null) {
            plan = plan.with(planOf(proxies(proxy, settings)).stateless());
        }
        return plan.with(MemberList.mountIn(planOf(sentinels(settings)), servers));
    }

    private CustomStack sentinels(Settings settings) {
        ValkeyFiles files = files(settings);
        // Not a TCP probe: with TLS, a server logs an error for each connection without a handshake.
        Probe pong = Probe.exec(SH, "-c", ". " + files.path("lib.sh") + "; [ \"$(ask 127.0.0.1 26379 ping)\" = PONG ]");
        CustomStack sentinel = withSentinelSupport(common(componentStack(settings, "sentinel"), settings), settings)
                .replicas(ValkeyFiles.SENTINELS)
                .cpu("100m")
                .memory("64Mi")
                .port("sentinel", 26379)
                .file(files.path("sentinel.sh"), files.sentinel())
                .file(files.path("alive.sh"), files.script("sentinel-alive.sh"))
                .command(SH, files.path("sentinel.sh"))
                .readiness(pong)
                .liveness(Probe.exec(SH, files.path("alive.sh")).timeout(10).failures(6))
                .grace(10);
        return settings.options().find(WITHOUT_DISK) == null
                ? sentinel.storage("1Gi").data("/data")
                : sentinel.scratch("/data");
    }

    private CustomStack proxies(String image, Settings settings) {
        return common(componentStack(settings, "proxy"), settings)
                .image(image)
                .user(99)
                .replicas(2)
                .cpu("100m")
                .memory("128Mi")
                .port(system.name(), 6379)
                .port("metrics", 8404, Port.Role.METRICS)
                .readiness(Probe.http("metrics", "/ready"))
                .env("POD_IP", Env.Self.ADDRESS)
                .file("/etc/haproxy/haproxy.cfg", files(settings).proxy())
                .command("haproxy", "-f", "/etc/haproxy/haproxy.cfg")
                .grace(10);
    }

    /** Each exporter scrapes the server with the same ordinal. */
    private CustomStack exporters(String image, Settings settings) {
        boolean hasTls = settings.options().find(TLS) != null;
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
                .env("REDIS_ADDR", (hasTls ? "rediss://" : "redis://") + server + ":6379")
                .env("REDIS_PASSWORD", settings.options().get(PASSWORD));
        String folder = files(settings).tls();
        return hasTls
                ? exporter.secretFolder(folder, settings.options().get(TLS).secret())
                        .env("REDIS_EXPORTER_TLS_CA_CERT_FILE", folder + ValkeyFiles.CA_FILE)
                : exporter;
    }

    @Override
    protected Signals signals(Settings settings) {
        return ValkeySignals.of(system.name());
    }
}
