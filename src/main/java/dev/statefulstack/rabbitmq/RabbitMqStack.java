package dev.statefulstack.rabbitmq;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.custom.SystemStackBase;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.BackupGap;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.DeclaredValues;
import dev.statefulstack.internal.generate.GrantTargets;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.monitoring.Signals;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.model.BootstrapGate;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.OpenFiles;
import dev.statefulstack.internal.model.PermissionBase;
import dev.statefulstack.internal.model.PodRole;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.TlsMode;
import dev.statefulstack.internal.model.backup.BackupMethod;
import dev.statefulstack.internal.model.backup.Encryption;
import dev.statefulstack.internal.systems.rabbitmq.Definitions;
import dev.statefulstack.internal.systems.rabbitmq.Distribution;
import dev.statefulstack.internal.systems.rabbitmq.PluginProtocol;
import dev.statefulstack.internal.systems.rabbitmq.QueueReplicas;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMq;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMqBackup;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMqConfig;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMqConnection;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMqContract;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMqLogins;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMqOptions;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMqPermission;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMqSecurityMode;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMqSecurityValidator;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMqSignals;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMqSizing;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMqValidator;
import dev.statefulstack.internal.systems.rabbitmq.lint.RabbitMqLint;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BackupSource;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.DeclaredDatabase;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.stack.DevelopmentShape;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.LoadBalancer;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A RabbitMQ cluster. The stack computes node names, peer discovery, and the memory and disk alarm thresholds.
 *
 * <p>It needs a Secret with the Erlang cookie and the administrator's password: see {@link #cookie} and {@link #adminPassword}.
 */
@CheckReturnValue
public final class RabbitMqStack extends SystemStackBase<RabbitMqStack> {
    private static final Option<Env.SecretKey> USERS = Option.of("definitions");

    private static final String MANAGEMENT = "management";

    private static final String COOKIE_DESCRIPTION = "the Erlang cookie: a long random string that all nodes share";
    private static final String PASSWORD_DESCRIPTION = "the password of the default user, an administrator";
    private static final String USERS_DESCRIPTION =
            "JSON with users and permissions, as rabbitmqctl export_definitions writes it";

    /** Quorum queues store absolute paths, so the mount path must not change. Source: tested with 3.10.8. */
    private static final String BITNAMI_DATA_DIRECTORY = "/opt/bitnami/rabbitmq/.rabbitmq/mnesia";

    /** Seconds for quorum queues to catch up before the next node stops. */
    private static final int QUORUM_WAIT_SECONDS = 120;

    private RabbitMqStack(Options options) {
        super(new RabbitMqLint(RabbitMq.SPEC), withSecrets(options));
    }

    /** Sets the default Secret keys, which differ for Bitnami's chart. */
    private static Options withSecrets(Options options) {
        String name = options.stack();
        boolean ofChart = isTakenOver(options);
        String prefix = ofChart ? "rabbitmq-" : "";
        return withDefaultAdminPassword(options, new Env.SecretKey(name, prefix + "password", PASSWORD_DESCRIPTION))
                .withDefault(
                        RabbitMqOptions.COOKIE, new Env.SecretKey(name, prefix + "erlang-cookie", COOKIE_DESCRIPTION))
                .withDefault(RabbitMqOptions.ADMIN, ofChart ? "user" : "admin");
    }

    /** Creates a RabbitMQ stack. Its client Service and StatefulSet are also called {@code name}. */
    public static RabbitMqStack named(String name) {
        return new RabbitMqStack(options(name, RabbitMq.SPEC.defaultImage(), "10Gi", "1", "2Gi"));
    }

    /**
     * Sets the Secret with the Erlang cookie, the shared secret with which nodes and CLI tools authenticate to each other.
     * Default: the key {@code erlang-cookie} of the Secret with the stack's name.
     */
    public RabbitMqStack cookie(String secret, String key) {
        return record(RabbitMqOptions.COOKIE, Env.SecretKey.of(secret, key, COOKIE_DESCRIPTION), secret, key);
    }

    /**
     * Reads the password of the default user, an administrator, from a Secret key. RabbitMQ reads it only at the first start;
     * rotate it with {@code statefulstack secrets --rotate}. Default: the key {@code password} of the Secret with the stack's name.
     */
    @Override
    public RabbitMqStack adminPassword(String secret, String key) {
        return adminPassword(secret, key, PASSWORD_DESCRIPTION);
    }

    /** Like {@link #adminPassword}, and also names the default user. Default: {@code admin}. */
    public RabbitMqStack admin(String name, String secret, String key) {
        return record(RabbitMqOptions.ADMIN, name, name, secret, key)
                .recordAdminPassword("admin", Env.SecretKey.of(secret, key, PASSWORD_DESCRIPTION), name, secret, key);
    }

    /** Undoes {@link #admin}, so that the administrator has the default name and Secret. */
    public RabbitMqStack withoutAdmin() {
        return unset(RabbitMqOptions.ADMIN).withoutAdminPassword();
    }

    /**
     * Imports definitions at every node start: virtual hosts, policies, exchanges and queues from a JSON string, and users
     * and permissions from a Secret. Both use the format of {@code rabbitmqctl export_definitions}. RabbitMQ then does not
     * create the {@link #admin} user.
     *
     * @param json the definitions as inline JSON, without users
     * @param secret an existing Secret
     * @param key the Secret's key, whose value is a definitions file with {@code users} and {@code permissions}
     */
    public RabbitMqStack definitions(String json, String secret, String key) {
        // Some editors write a byte order mark, which JSON does not allow.
        String text = json != null && json.startsWith("\uFEFF") ? json.substring(1) : json;
        return record(RabbitMqOptions.DEFINITIONS, text, text, secret, key)
                .record(USERS, Env.SecretKey.of(secret, key, USERS_DESCRIPTION), text, secret, key);
    }

    /** Undoes {@link #definitions}. */
    public RabbitMqStack withoutDefinitions() {
        return unset(RabbitMqOptions.DEFINITIONS).unset(USERS);
    }

    /**
     * Enables TLS for clients and the management UI, and closes their plaintext ports. Inter-node traffic stays
     * unencrypted without {@link #secure}. {@link #certificateNames} lists the DNS names that the certificate needs.
     *
     * @param secret an existing Secret of type {@code kubernetes.io/tls}, with the keys {@code tls.crt}, {@code tls.key}
     *     and {@code ca.crt}, as cert-manager creates it
     */
    @Override
    public RabbitMqStack tls(String secret) {
        return super.tls(secret);
    }

    /**
     * Has cert-manager issue and renew the certificate for {@link #tls}, with the DNS names, key format and usages that
     * RabbitMQ needs. cert-manager overwrites the Secret.
     *
     * @param issuer an issuer for a private CA, because public CAs do not sign cluster-internal names
     */
    @Override
    public RabbitMqStack certificateFrom(Issuer issuer) {
        return super.certificateFrom(issuer);
    }

    /**
     * Keeps the plaintext ports, such as 5672, open next to those of {@link #tls}, until all clients have migrated to TLS.
     */
    public RabbitMqStack alsoWithoutTls() {
        return record(RabbitMqOptions.ALSO_WITHOUT_TLS, true);
    }

    /** Undoes {@link #tls}, {@link #certificateFrom} and {@link #alsoWithoutTls}. */
    @Override
    public RabbitMqStack withoutTls() {
        return super.withoutTls().unset(RabbitMqOptions.ALSO_WITHOUT_TLS);
    }

    /**
     * Exposes AMQP and the plugins' protocols to these address ranges, through the LoadBalancer Service {@code <name>-external}. It adds
     * the host name to the certificate, and needs {@link #secure}.
     *
     * @param host the DNS name that clients connect to
     * @param ranges in CIDR notation, such as {@code 203.0.113.0/24}
     */
    public RabbitMqStack external(String host, String... ranges) {
        return loadBalancer(host, ranges);
    }

    /** Exposes the stack through a load balancer with annotations, a class, or a choice of ports. */
    public RabbitMqStack external(LoadBalancer balancer) {
        return loadBalancer(balancer);
    }

    /** Undoes {@link #external}. */
    public RabbitMqStack withoutExternal() {
        return withoutLoadBalancer();
    }

    @Override
    protected boolean isExposed(Port port) {
        return !port.name().equals(MANAGEMENT);
    }

    /**
     * Enables a plugin that the image includes, such as {@code rabbitmq_shovel}. The management and Prometheus plugins are
     * always enabled. For {@code rabbitmq_mqtt}, {@code rabbitmq_stomp} and {@code rabbitmq_stream}, the stack also exposes
     * the client ports, and a secure stack does so for {@code rabbitmq_web_mqtt} and {@code rabbitmq_web_stomp}.
     */
    public RabbitMqStack plugin(String name) {
        return put(RabbitMqOptions.PLUGIN, name, name);
    }

    /** Removes a plugin that {@link #plugin} added. */
    public RabbitMqStack withoutPlugin(String name) {
        return unset(RabbitMqOptions.PLUGIN, name, "withoutPlugin");
    }

    /** Sets a setting in {@code rabbitmq.conf}, or overrides a computed or earlier value. Write the value without quotes. */
    public RabbitMqStack config(String key, String value) {
        return put(RabbitMqOptions.CONFIG, entry(key, value), key, value);
    }

    /** Removes a setting that {@link #config} added. */
    public RabbitMqStack withoutConfig(String key) {
        return unset(RabbitMqOptions.CONFIG, key, "withoutConfig");
    }

    /**
     * Migrates a release of Bitnami's Helm chart in place: reuses its PVCs and replaces its pods in a rolling update. Name
     * the stack after the release's client Service, and set {@link #image} to the version that is running.
     *
     * <p>The stack keeps the chart's selectors, labels, user id, and its Secret with cookie and password. The default queue
     * type stays classic.
     */
    public RabbitMqStack takesOver(BitnamiRelease release) {
        return takeOver(release);
    }

    /**
     * Returns the DNS names (SANs) that the certificate for {@link #tls} needs: a wildcard for all nodes, and the client
     * Service. The certificate stays valid when you scale the cluster.
     *
     * @throws InvalidStackException if there is a finding of severity error
     */
    @Override
    public List<String> certificateNames() {
        return super.certificateNames();
    }

    @Override
    protected ConfigContract configContract(Settings settings) {
        return RabbitMqContract.of(settings);
    }

    @Override
    protected List<DeclaredDatabase> declaredDatabases(Settings settings) {
        return DeclaredValues.databases(
                settings,
                RabbitMqLogins::virtualHost,
                definedHosts(settings).stream()
                        .map(host -> new DeclaredDatabase(host, ""))
                        .toList());
    }

    @Override
    protected GrantTargets grantTargets(Settings settings, Set<String> logins) {
        return GrantTargets.of("virtual host", definedHosts(settings), ".login(\"%s\") or .definitions(...)");
    }

    private static List<String> definedHosts(Settings settings) {
        String definitions = settings.options().find(RabbitMqOptions.DEFINITIONS);
        return definitions == null ? List.of() : Definitions.virtualHosts(definitions);
    }

    @Override
    protected Encryption encryption(Settings settings) {
        return new Encryption(
                settings.dns().certificateNames(List.of(Identity.headless(settings.name())), settings.name()),
                EnumSet.of(Certificate.Need.ISSUER),
                true);
    }

    @Override
    protected boolean authenticates(Settings settings) {
        return true;
    }

    @Override
    protected @Nullable DesiredState desiredState(Settings settings, StackModel model) {
        Security security = settings.security();
        return RabbitMqSecurityMode.of(security).alwaysHasJob()
                        || !security.logins().isEmpty()
                        || settings.options().find(RabbitMqOptions.DEFINITIONS) != null
                ? RabbitMqLogins.desiredState(settings, model)
                : null;
    }

    /** RabbitMQ runs anonymous connections as this user. */
    @Override
    protected Set<String> reservedLogins() {
        return Collections.singleton("guest");
    }

    @Override
    protected PermissionBase permission(String text) {
        return new RabbitMqPermission(text);
    }

    @Override
    protected StackModel complete(StackModel members, Settings settings) {
        TlsMode tls = RabbitMqSecurityMode.of(settings.security()).clientTls();
        StackModel nodes = gate(tls.acceptsTls() ? RabbitMqOptions.AMQPS : 5672)
                .applyTo(members)
                .withPeerPorts(new RabbitMqConfig(settings).streamReplication());
        return settings.hasIpv6() ? nodes.withIpv6Members() : nodes;
    }

    /** A node has a directory with its name, and opens the AMQP port only after it has joined. */
    private static BootstrapGate gate(int amqp) {
        return new BootstrapGate(
                RabbitMqOptions.HAS_DATA,
                RabbitMqOptions.DISTRIBUTION,
                "is_open 127.0.0.1 " + amqp + " || is_open \"${RABBITMQ_NODENAME#*@}\" " + amqp,
                true,
                Template.load("rabbitmq/recover.sh").fill());
    }

    @Override
    protected BackupMethod backupMethod(Settings settings, StackModel model) {
        return RabbitMqBackup.method(settings, model.groups().getFirst());
    }

    @Override
    protected BackupGap backupGap(Settings settings) {
        return new BackupGap(
                false,
                "the backups have RabbitMQ's definitions, and no messages",
                "publish persistent messages to quorum queues. To confirm that this is enough, call .definitionsBackup(store) on the stack");
    }

    /** Backs up the users, virtual hosts, queues, exchanges, bindings and policies on a schedule. It saves no messages. */
    public RabbitMqStack definitionsBackup(Backup store) {
        return backup("definitionsBackup", store);
    }

    /** Imports the definitions of a backup once into a new cluster, without shovels and federation links. Users that exist keep their passwords. */
    public RabbitMqStack definitionsRestoredFrom(BackupSource source) {
        return restoredFrom("definitionsRestoredFrom", source).unset(RabbitMqOptions.RESTORES_LINKS);
    }

    /** Like {@link #definitionsRestoredFrom}, and also starts the backup's shovels and federation links, which take messages from other brokers. */
    public RabbitMqStack definitionsAndLinksRestoredFrom(BackupSource source) {
        return restoredFrom("definitionsAndLinksRestoredFrom", source)
                .record(RabbitMqOptions.RESTORES_LINKS, true, source);
    }

    @Override
    public RabbitMqStack withoutRestore() {
        return super.withoutRestore().unset(RabbitMqOptions.RESTORES_LINKS);
    }

    @Override
    protected RabbitMqStack copy(Options options) {
        return new RabbitMqStack(options);
    }

    @Override
    protected Sizing sizing(Settings settings) {
        return new RabbitMqSizing(settings);
    }

    @Override
    protected DevelopmentShape development(DevelopmentShape shape) {
        return shape.size("512Mi")
                .resetKeys(
                        RabbitMqOptions.CONFIG,
                        "vm_memory_high_watermark\\.absolute|disk_free_limit\\..*|total_memory_available_override_value"
                                + "|.*\\.(initial_cluster_size|target_group_size|target_cluster_size_hint)");
    }

    /** TLS port names end in {@code s}. With definitions, the password is inside the JSON, so no Secret key holds it. */
    @Override
    protected ClientNeeds clientNeeds(Settings settings, Port port) {
        Options options = settings.options();
        Security security = settings.security();
        boolean isManagement = port.name().equals(MANAGEMENT);
        boolean hasTls = isManagement || port.name().endsWith("s");
        String tls = hasTls ? security.tlsSecret() : null;
        boolean hasDefinitions = options.find(RabbitMqOptions.DEFINITIONS) != null;
        Map<String, ClientNeeds.User> users = security.users(null);
        users.putAll(
                ClientNeeds.only(options.get(RabbitMqOptions.ADMIN), hasDefinitions ? null : security.adminPassword()));
        return ClientNeeds.of(
                isManagement ? tls == null ? "http" : "https" : port.name().startsWith("web-") ? "wss" : port.name(),
                tls,
                users,
                hasDefinitions
                        ? "call .secure() or .tls(secret) for TLS, or .login(name) for a user. The Secret of .definitions may"
                                + " contain only password hashes, so use a"
                                + " Secret with the user's password: .envFromSecret(name, secret, key)"
                        : "call .secure() or .tls(secret) for TLS, or .login(name) for a user");
    }

    @Override
    protected Connection connection(Settings settings, Connection common) {
        return RabbitMqConnection.of(common);
    }

    @Override
    protected List<Rule> rules() {
        return Lists.concat(
                super.rules(),
                List.of(
                        RabbitMqValidator.LINE,
                        RabbitMqValidator.UNKNOWN,
                        RabbitMqValidator.MISREAD,
                        RabbitMqSecurityValidator.USER_TAKEN,
                        SettingRules.INVALID));
    }

    @Override
    protected void check(Settings settings, Report report) {
        super.check(settings, report);
        new RabbitMqValidator(settings, report).run();
        new RabbitMqSecurityValidator(settings, report).run();
    }

    /** The oldest supported version, which is also the oldest that the tests run. */
    @Override
    protected Version oldestVersion() {
        return Version.of(3, 10, 0);
    }

    /** Source: bitnami/charts rabbitmq/templates/statefulset.yaml. */
    @Override
    protected PodRole role(Settings settings) {
        return PodRole.ALL;
    }

    @Override
    protected CustomStack members(CustomStack members, Settings settings) {
        Options options = settings.options();
        String tls = settings.security().tlsSecret();
        String definitions = options.find(RabbitMqOptions.DEFINITIONS);
        RabbitMqConfig config = new RabbitMqConfig(settings);
        String amqp = tls == null ? "amqp" : "amqps";
        Env.SecretKey cookie = options.get(RabbitMqOptions.COOKIE);
        CustomStack node = members.user(settings.user(999))
                // Each node has a subdirectory with its full node name.
                .data(isTakenOver(options) ? BITNAMI_DATA_DIRECTORY : RabbitMq.HOME + "/mnesia")
                // The image's default command, spelled out because the bootstrap gate wraps it.
                .command(OpenFiles.raisedFor("docker-entrypoint.sh", "rabbitmq-server"))
                .port(amqp, tls == null ? 5672 : RabbitMqOptions.AMQPS)
                .port(MANAGEMENT, tls == null ? RabbitMqOptions.MANAGEMENT_PLAIN : RabbitMqOptions.MANAGEMENT_TLS)
                .port(RabbitMqOptions.EPMD, 4369, Port.Role.PEER)
                .port(RabbitMqOptions.DISTRIBUTION, RabbitMqOptions.DISTRIBUTION_PORT, Port.Role.PEER)
                // Nodes connect back to rabbitmqctl in other pods on this port. Source: RabbitMQ documentation,
                // networking.
                .port("cli", 35672, Port.Role.PEER)
                .port("prometheus", 15692, Port.Role.METRICS)
                .env(RabbitMq.LONG_NAMES, "true")
                .env(RabbitMq.NODE_NAME, Peers.self("rabbit@{host}"))
                // Erlang rejects a cookie file that is group-readable.
                .secretFile(RabbitMq.COOKIE, cookie.secret(), cookie.key())
                .file(RabbitMqOptions.FOLDER + "enabled_plugins", config.plugins())
                .file(RabbitMqOptions.FOLDER + "conf.d/90-stack.conf", config.text(), config.nodes())
                .beforeStop("sh", "-c", stop(settings))
                // Without a majority, the hook's drain waits until its write to Khepri times out.
                .grace(QUORUM_WAIT_SECONDS + config.longestMetadataWrite() + 30);
        ImageReference image = settings.imageReference();
        node = settings.replicas() > 1 && QueueReplicas.areReportedBy(image == null ? null : image.version())
                ? QueueReplicas.awaitedBy(node, tls == null ? 5672 : RabbitMqOptions.AMQPS)
                : node.readiness(Probe.tcp(amqp));
        if (isTakenOver(options)) {
            node = node.env("RABBITMQ_MNESIA_BASE", BITNAMI_DATA_DIRECTORY);
        }
        TlsMode clientTls = RabbitMqSecurityMode.of(settings.security()).clientTls();
        boolean isPlain = RabbitMqOptions.servesPlaintext(settings);
        for (PluginProtocol protocol : PluginProtocol.of(settings)) {
            node = isPlain ? node.port(protocol.portName(), protocol.plain) : node;
            node = tls == null ? node : node.port(protocol.portName() + "s", protocol.encrypted);
        }
        if (tls != null) {
            node = node.secretFolder(RabbitMqOptions.TLS_FOLDER, tls);
            node = isPlain ? node.port("amqp", 5672) : node;
            node = clientTls.acceptsPlaintext() ? node.port("http", RabbitMqOptions.MANAGEMENT_PLAIN) : node;
        }
        node = Distribution.addTo(node, settings);
        if (definitions == null) {
            return node.env("RABBITMQ_DEFAULT_USER", options.get(RabbitMqOptions.ADMIN))
                    .env("RABBITMQ_DEFAULT_PASS", settings.security().adminPassword());
        }
        // The files are imported in alphabetical order, and permissions refer to the virtual hosts.
        Env.SecretKey users = options.get(USERS);
        return node.file(RabbitMqOptions.DEFINITIONS_FILE, definitions)
                .secretFile(RabbitMqOptions.DEFINITIONS_FOLDER + "/2-users.json", users.secret(), users.key());
    }

    /**
     * The preStop command. A single node has no quorum to wait for, and a node that has left the cluster cannot be drained.
     * Source: rabbitmq/cluster-operator internal/resource/statefulset.go.
     */
    private static String stop(Settings settings) {
        String wait = "rabbitmq-upgrade await_online_quorum_plus_one -t " + QUORUM_WAIT_SECONDS + "; ";
        return (settings.replicas() > 1 ? wait : "") + "rabbitmq-upgrade drain || true";
    }

    @Override
    protected Signals signals(Settings settings) {
        return RabbitMqSignals.of(settings);
    }
}
