package dev.statefulstack.rabbitmq;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.custom.SystemStackBase;
import dev.statefulstack.monitoring.Signals;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.BootstrapGate;
import dev.statefulstack.plan.Certificate;
import dev.statefulstack.plan.ClientNeeds;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Identity;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.plan.Plan;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.plan.Role;
import dev.statefulstack.plan.Template;
import dev.statefulstack.plan.Version;
import dev.statefulstack.rules.SettingRules;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.KeyValue;
import dev.statefulstack.stack.Option;
import dev.statefulstack.stack.Options;
import dev.statefulstack.stack.Settings;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A RabbitMQ cluster. The nodes' names, how they find each other, and the limits for memory and disk are computed.
 *
 * <p>It needs a Secret with the Erlang cookie, which all nodes share, and the password of the first user.
 */
@CheckReturnValue
public final class RabbitMqStack extends SystemStackBase<RabbitMqStack> {
    private static final Option<Env.SecretKey> COOKIE = Option.of("cookie");
    static final Option<String> ADMIN = Option.holding("admin", "users", List::of);
    private static final Option<Env.SecretKey> PASSWORD = Option.of("admin");
    static final Option<String> DEFINITIONS = Option.holding("definitions", "definitions", RabbitMqStack::namesIn);
    private static final Option<Env.SecretKey> USERS = Option.of("definitions");
    static final Option<Env.SecretKey> TLS = Option.of("tls");
    static final Option<Boolean> PLAIN_TOO = Option.of("alsoWithoutTls");
    static final Option<String> PLUGIN = Option.of("plugin");
    static final Option<KeyValue> CONFIG = Option.of("config");

    private static final String MANAGEMENT = "management";
    static final int AMQPS = 5671;
    static final int MANAGEMENT_TLS = 15671;

    private static final String OF_COOKIE = "the Erlang cookie: a long random text, which all nodes share";
    private static final String OF_PASSWORD = "the password of the first user, who may do everything";
    private static final String OF_USERS =
            "JSON with users and permissions, as rabbitmqctl export_definitions writes it";

    private static final String FOLDER = "/etc/rabbitmq/";
    static final String TLS_FOLDER = FOLDER + "tls";
    static final String DEFINITIONS_FOLDER = FOLDER + "definitions";

    /** Quorum queues remember full paths, so the volume stays where it was. Source: tried with 3.10.8. */
    private static final String FOLDER_OF_CHART = "/opt/bitnami/rabbitmq/.rabbitmq/mnesia";

    /** Seconds for quorum queues to catch up before the next node stops. */
    private static final int PATIENCE = 120;

    private RabbitMqStack(Options options) {
        super(RabbitMq.SPEC, withSecrets(options));
    }

    /** Those of the chart have other keys. */
    private static Options withSecrets(Options options) {
        String name = options.stack();
        boolean ofChart = isTakenOver(options);
        String prefix = ofChart ? "rabbitmq-" : "";
        return options.withDefault(COOKIE, new Env.SecretKey(name, prefix + "erlang-cookie", OF_COOKIE))
                .withDefault(ADMIN, ofChart ? "user" : "admin")
                .withDefault(PASSWORD, new Env.SecretKey(name, prefix + "password", OF_PASSWORD));
    }

    /** A cluster called {@code name}, which is also the name of its client Service and StatefulSet. */
    public static RabbitMqStack named(String name) {
        return new RabbitMqStack(options(name, RabbitMq.SPEC.defaultImage(), "10Gi", "1", "2Gi"));
    }

    /**
     * Sets the Secret with the Erlang cookie: a text that all nodes share and that lets them and the command-line tools
     * in. Default: the key {@code erlang-cookie} of the Secret with the stack's name.
     */
    public RabbitMqStack cookie(String secret, String key) {
        return record(COOKIE, Env.SecretKey.of(secret, key, OF_COOKIE), secret, key);
    }

    /**
     * Sets the first user, who may do everything. The cluster stores the password at its first start; change it later
     * with {@code rabbitmqctl change_password}. Default: {@code admin}, with the key {@code password} of the Secret with
     * the stack's name.
     */
    public RabbitMqStack admin(String name, String secret, String key) {
        return record(ADMIN, name, name, secret, key)
                .record(PASSWORD, Env.SecretKey.of(secret, key, OF_PASSWORD), name, secret, key);
    }

    /**
     * Sets virtual hosts, policies, exchanges and queues in the format of {@code rabbitmqctl export_definitions}, and a
     * Secret with users and permissions in the same format. Each node reads them at each start. There is no
     * {@link #admin} then.
     *
     * @param json the text of the file, without users
     * @param secret an existing one
     * @param key of the Secret, whose value is such a text with {@code users} and {@code permissions}
     */
    public RabbitMqStack definitions(String json, String secret, String key) {
        // Some editors begin a file with a mark that JSON does not allow.
        String text = json != null && json.startsWith("\uFEFF") ? json.substring(1) : json;
        return record(DEFINITIONS, text, text, secret, key)
                .record(USERS, Env.SecretKey.of(secret, key, OF_USERS), text, secret, key);
    }

    /** Virtual hosts, policies, exchanges and queues each have a {@code name}. */
    private static List<String> namesIn(String definitions) {
        return Pattern.compile("\"name\"\\s*:\\s*\"([^\"]*)\"")
                .matcher(definitions)
                .results()
                .map(name -> name.group(1))
                .toList();
    }

    /**
     * Encrypts the traffic of clients, and closes the ports without encryption. Nodes speak to each other as before.
     * {@link #certificateNames} lists the names that the certificate needs.
     *
     * @param secret an existing one of type {@code kubernetes.io/tls}, with the keys {@code tls.crt}, {@code tls.key}
     *     and {@code ca.crt}, as cert-manager makes them
     */
    public RabbitMqStack tls(String secret) {
        return record(TLS, Env.SecretKey.of(secret, "tls.crt"), secret);
    }

    /**
     * Lets cert-manager make the certificate of {@link #tls}, with the names, the key and the usages that the servers need,
     * and renew it. It fills the Secret, and replaces what the Secret holds.
     *
     * @param issuer of an authority of your own, since public ones sign no names of a cluster
     */
    public RabbitMqStack certificateFrom(Issuer issuer) {
        return issuer(issuer);
    }

    /**
     * Keeps port 5672, without encryption, open beside that of {@link #tls}, until all clients have changed over.
     */
    public RabbitMqStack alsoWithoutTls() {
        return record(PLAIN_TOO, true);
    }

    /**
     * Enables a plugin of the image, such as {@code rabbitmq_shovel}, besides those for management and metrics. Clients can
     * then connect to the ports of {@code rabbitmq_mqtt}, {@code rabbitmq_stomp} and {@code rabbitmq_stream}.
     */
    public RabbitMqStack plugin(String name) {
        return put(PLUGIN, name, name);
    }

    /** Sets a line of {@code rabbitmq.conf}, or replaces a computed or an earlier one. */
    public RabbitMqStack config(String key, String value) {
        return put(CONFIG, entry(key, value), key, value);
    }

    /**
     * Goes on with the volumes of a release of Bitnami's chart, online and one pod after the other. The stack is called
     * like the release's client Service, and the {@link #image} has the version that runs now.
     *
     * <p>Selectors, labels, user, and the Secret with cookie and password are those of the chart then. Queues are
     * classic where clients do not name a type, as before.
     */
    public RabbitMqStack takesOver(BitnamiRelease release) {
        return takeOver(release);
    }

    /**
     * The DNS names that the certificate of {@link #tls} needs: a wildcard for all nodes, and the client Service. The
     * certificate stays valid when the number of nodes changes.
     *
     * @throws InvalidStackException if there is a finding of severity error
     */
    public List<String> certificateNames() {
        return certificateNames(settings());
    }

    private static List<String> certificateNames(Settings settings) {
        return settings.dns().certificateNames(List.of(Identity.headless(settings.name())), settings.name());
    }

    @Override
    protected Plan complete(Plan members, Settings settings) {
        Env.SecretKey tls = settings.options().find(TLS);
        Plan nodes = gate(tls == null ? 5672 : AMQPS)
                .applyTo(members)
                .withPeerPorts(new RabbitMqConfig(settings).streamReplication());
        return tls == null
                ? nodes
                : nodes.withCertificates(List.of(settings.certificate(
                        tls.secret(), certificateNames(settings), EnumSet.of(Certificate.Need.ISSUER))));
    }

    /** A node has a directory with its name, and opens the AMQP port only after it has joined. */
    private static BootstrapGate gate(int amqp) {
        return new BootstrapGate(
                "compgen -G \"$volume/*@*/\" >/dev/null",
                "cluster-rpc",
                "is_open 127.0.0.1 " + amqp + " || is_open \"${RABBITMQ_NODENAME#*@}\" " + amqp,
                true,
                Template.load("rabbitmq/recover.sh").fill());
    }

    @Override
    protected RabbitMqStack copy(Options options) {
        return new RabbitMqStack(options);
    }

    /** Ports with TLS are called like those without, and an s. The users of definitions are in a text of their own. */
    @Override
    protected ClientNeeds clientNeeds(Settings settings, Port port) {
        Options options = settings.options();
        Env.SecretKey certificate = options.find(TLS);
        boolean isManagement = port.name().equals(MANAGEMENT);
        boolean hasTls = isManagement || port.name().endsWith("s");
        String tls = certificate == null || !hasTls ? null : certificate.secret();
        boolean hasDefinitions = options.find(DEFINITIONS) != null;
        return ClientNeeds.of(
                isManagement ? tls == null ? "http" : "https" : port.name(),
                tls,
                ClientNeeds.only(options.get(ADMIN), hasDefinitions ? null : options.get(PASSWORD)),
                hasDefinitions
                        ? "call .tls(secret) to encrypt. The file of .definitions may have hashes of passwords, so name a"
                                + " Secret with the user's password: .envFromSecret(name, secret, key)"
                        : "call .tls(secret) to encrypt, .admin(name, secret, key) for the first user");
    }

    @Override
    protected List<Rule> rules() {
        List<Rule> rules = new ArrayList<>(super.rules());
        rules.add(RabbitMqChecks.LINE);
        rules.add(RabbitMqChecks.UNKNOWN);
        rules.add(SettingRules.INVALID);
        return rules;
    }

    @Override
    protected void check(Settings settings, Report report) {
        super.check(settings, report);
        new RabbitMqChecks(settings, report).run();
    }

    /** Also that of the tests. */
    @Override
    protected Version oldest() {
        return Version.of(3, 10, 0);
    }

    /** Source: bitnami/charts rabbitmq/templates/statefulset.yaml. */
    @Override
    protected Role role(Settings settings) {
        return Role.ALL;
    }

    @Override
    protected CustomStack members(CustomStack members, Settings settings) {
        Options options = settings.options();
        Env.SecretKey tls = options.find(TLS);
        String definitions = options.find(DEFINITIONS);
        RabbitMqConfig config = new RabbitMqConfig(settings);
        String amqp = tls == null ? "amqp" : "amqps";
        Env.SecretKey cookie = options.get(COOKIE);
        CustomStack node = members.user(settings.user(999))
                // Below it, each node has a folder with its full name.
                .data(isTakenOver(options) ? FOLDER_OF_CHART : RabbitMq.HOME + "/mnesia")
                // The image's own, which the bootstrap gate has to name.
                .command("docker-entrypoint.sh", "rabbitmq-server")
                .port(amqp, tls == null ? 5672 : AMQPS)
                .port(MANAGEMENT, tls == null ? 15672 : MANAGEMENT_TLS)
                .port("epmd", 4369, Port.Role.PEER)
                .port("cluster-rpc", 25672, Port.Role.PEER)
                // Nodes answer rabbitmqctl in other pods there. Source: RabbitMQ documentation, networking.
                .port("cli", 35672, Port.Role.PEER)
                .port("prometheus", 15692, Port.Role.METRICS)
                .env(RabbitMq.LONG_NAMES, "true")
                .env(RabbitMq.NODE_NAME, Peers.self("rabbit@{host}"))
                // Erlang refuses a file that a group can read.
                .secretFile(RabbitMq.COOKIE, cookie.secret(), cookie.key())
                .file(FOLDER + "enabled_plugins", config.plugins())
                .file(FOLDER + "conf.d/90-stack.conf", config.text(), config.nodes())
                // It asks for no other node, so all can start together, and it runs no command, which would join the
                // cluster each time. Source: RabbitMQ documentation, monitoring: health checks as probes.
                .readiness(Probe.tcp(amqp))
                .beforeStop("sh", "-c", stop(settings))
                .grace(PATIENCE + 60);
        if (isTakenOver(options)) {
            node = node.env("RABBITMQ_MNESIA_BASE", FOLDER_OF_CHART);
        }
        boolean isPlain = tls == null || options.find(PLAIN_TOO) != null;
        for (PluginProtocol protocol : PluginProtocol.of(options.values(PLUGIN))) {
            node = isPlain ? node.port(protocol.id(), protocol.plain) : node;
            node = tls == null ? node : node.port(protocol.id() + "s", protocol.encrypted);
        }
        if (tls != null) {
            node = node.secretFolder(TLS_FOLDER, tls.secret());
            node = isPlain ? node.port("amqp", 5672) : node;
        }
        if (definitions == null) {
            return node.env("RABBITMQ_DEFAULT_USER", options.get(ADMIN))
                    .env("RABBITMQ_DEFAULT_PASS", options.get(PASSWORD));
        }
        // They are read in the order of their names, and permissions need the virtual hosts.
        Env.SecretKey users = options.get(USERS);
        return node.file(DEFINITIONS_FOLDER + "/1-definitions.json", definitions)
                .secretFile(DEFINITIONS_FOLDER + "/2-users.json", users.secret(), users.key());
    }

    /**
     * Source: rabbitmq/cluster-operator internal/resource/statefulset.go. A node alone has nobody to wait for, and one that
     * has left the cluster cannot be drained.
     */
    private static String stop(Settings settings) {
        String wait = "rabbitmq-upgrade await_online_quorum_plus_one -t " + PATIENCE + "; ";
        return (settings.replicas() > 1 ? wait : "") + "rabbitmq-upgrade drain || true";
    }

    @Override
    protected Signals signals(Settings settings) {
        return RabbitMqSignals.ALL;
    }
}
