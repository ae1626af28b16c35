package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.generate.Advisories;
import dev.statefulstack.internal.generate.ServerJvm;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.BootstrapGate;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Lifecycle;
import dev.statefulstack.internal.model.PeerExpression;
import dev.statefulstack.internal.model.Safeguards;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the model of a cluster. */
public final class ElasticsearchModeler {
    /** The first port of the server's default range. Nothing else listens in the pod, so the server gets it. */
    static final int HTTP_PORT = 9200;

    /** Also the first of its range, and the default port of a seed host. */
    public static final int TRANSPORT_PORT = 9300;

    /** Otherwise unused by the server. Elastic's operator (ECK) uses the same port for readiness. */
    private static final int READINESS_PORT = 8080;

    private static final String TRANSPORT = "transport";

    /** A shell command that succeeds if a node has run on the volume. */
    static final String HAS_DATA = "[ -d \"$volume/_state\" ] || [ -d \"$volume/nodes\" ]";

    private static final String READINESS = "readiness";

    /** The key in the bootstrap ConfigMap, which is removed once the cluster has formed. */
    static final String INITIAL_MASTER_NODES = "initial-master-nodes";

    /** By default, the server caches the seed hosts' addresses for 60 s, and their absence for 10 s. Restarted masters have new ones. */
    private static final String DNS_CACHE = "-Des.networkaddress.cache.ttl=1 -Des.networkaddress.cache.negative.ttl=1";

    /** Seconds before the next node restarts. Only they pace a rolling update whose pods have no valid password. */
    private static final int DATA_MIN_READY = 60;

    private final Settings settings;
    private final Version version;
    private final Topology topology;
    private final ElasticsearchBackup backup;
    private final ShardScripts scripts;

    public ElasticsearchModeler(Settings settings) {
        this.settings = settings;
        this.version =
                Objects.requireNonNull(Objects.requireNonNull(image(settings)).version());
        this.topology = Topology.of(settings);
        this.backup = new ElasticsearchBackup(settings);
        this.scripts = new ShardScripts(settings);
    }

    /** The contract that the user declared, or else the one that the image name implies; null if there is neither. */
    public static @Nullable ElasticsearchDistribution image(Settings settings) {
        ElasticsearchDistribution named = settings.contract(ElasticsearchOptions.IMAGE);
        ImageReference reference = settings.imageReference();
        return named != null || reference == null ? named : ElasticsearchDistribution.recognise(reference);
    }

    /** The client port, named after its protocol. */
    public static Port http(Settings settings) {
        String protocol = ElasticsearchSecurityMode.of(settings.security()).isEnabled() ? "https" : "http";
        return new Port(protocol, HTTP_PORT, Port.Role.CLIENT, protocol);
    }

    public static String url(Settings settings) {
        return http(settings).name() + "://" + settings.dns().service(settings.name()) + ":" + HTTP_PORT;
    }

    /** With TLS, every client must authenticate. */
    public static ClientNeeds clientNeeds(Settings settings) {
        Security security = settings.security();
        Map<String, ClientNeeds.User> users = security.users(null);
        users.putAll(ClientNeeds.only(ElasticsearchUsers.ADMINISTRATOR, adminPassword(security)));
        return ClientNeeds.of(
                http(settings).name(),
                security.tlsSecret(),
                ElasticsearchSecurityMode.of(security).isEnabled() ? users : null,
                "call .secure() and .login(name); or .tls(secret) to encrypt, .adminPassword(secret, key) for the password of elastic");
    }

    /** Only a secure stack has a default. */
    private static Env.@Nullable SecretKey adminPassword(Security security) {
        return ElasticsearchSecurityMode.of(security).managesUsers()
                ? security.adminPassword()
                : security.givenAdminPassword();
    }

    /** Includes localhost, which tools in the pod connect to. */
    public static List<String> certificateNames(Settings settings) {
        List<String> headless = new ArrayList<>();
        for (Topology.NodeSet set : Topology.of(settings).sets()) {
            headless.add(set.identity().headless());
        }
        List<String> names = settings.dns().certificateNames(headless, settings.name());
        names.add("localhost");
        return names;
    }

    public StackModel model() {
        List<Group> groups = new ArrayList<>();
        List<ServiceModel> services = new ArrayList<>();
        List<Safeguards> safeguards = new ArrayList<>();
        for (Topology.NodeSet set : topology.sets()) {
            List<Port> ports = ports(set);
            groups.add(group(set, ports));
            services.add(new ServiceModel(
                    set.identity().headless(),
                    ServiceModel.Kind.MEMBERS,
                    set.identity().role(),
                    ports.subList(0, 2)));
            safeguards.add(new Safeguards(set.identity().group(), set.identity().role(), ports, 1));
        }
        services.add(new ServiceModel(
                settings.name(),
                ServiceModel.Kind.CLIENTS,
                topology.clientSet().identity().role(),
                List.of(http(settings))));
        List<ConfigData> configs = new ArrayList<>(bootstrapConfig());
        configs.add(scripts.config());
        StackModel model = settings.model(
                "elasticsearch", version.toString(), new StackModel.Parts(groups, services, safeguards, configs));
        // New masters would make the data nodes discard their shards, so the data nodes must be empty too.
        return isGated()
                ? gate().applyTo(
                                model,
                                group -> !group.identity()
                                        .equals(topology.masterSet().identity()))
                : model;
    }

    /** Only the readiness port shows without authentication that a node has joined. */
    private boolean isGated() {
        return !topology.singleNode() && hasReadinessPort();
    }

    /** Votes are bound to node IDs, so empty nodes that join cannot outvote a node with data. */
    private static BootstrapGate gate() {
        return new BootstrapGate(HAS_DATA, TRANSPORT, "is_open \"$POD_IP\" " + READINESS_PORT, false);
    }

    /** The script finally runs the image's entrypoint. Source: elastic/elasticsearch, dockerfiles/default/Dockerfile. */
    private static Container.Command start() {
        String script = Template.load("elasticsearch/start.sh")
                .fill("data", ElasticsearchDistribution.DATA, "tool", ElasticsearchDistribution.NODE_TOOL);
        return new Container.Command(List.of("bash", "-c", script, "start"), List.of("eswrapper"));
    }

    private Group group(Topology.NodeSet set, List<Port> ports) {
        Container container = new Container(
                "elasticsearch",
                settings.image(),
                isGated() ? start() : Container.Command.OF_IMAGE,
                env(set),
                set.resources(),
                new Container.Security(settings.user(ElasticsearchDistribution.USER), true));
        List<Storage.Files> files = certificateFiles();
        if (set.isData()) {
            files.add(scripts.mount());
        }
        Storage storage =
                new Storage(List.of(set.claim()), ElasticsearchDistribution.SCRATCH, files, List.of(), keystore());
        return Group.stateful(set.identity(), ports, container, storage, backup.addTo(lifecycle(set)));
    }

    /**
     * Mounts each Secret as a directory below the configuration volume. Its files keep the mode 0644, so that the server can
     * read them with any group id; no other user runs in the container.
     */
    private List<Storage.Files> certificateFiles() {
        Security security = settings.security();
        List<Storage.Files> files = new ArrayList<>();
        String tls = security.tlsSecret();
        if (tls != null) {
            files.add(new Storage.Files(
                    "certificates", ElasticsearchDistribution.CERTIFICATES, Storage.Files.Source.SECRET, tls));
        }
        if (ElasticsearchSecurityMode.of(security).hasMembersCertificate()) {
            files.add(new Storage.Files(
                    "members-tls",
                    ElasticsearchDistribution.MEMBERS_CERTIFICATES,
                    Storage.Files.Source.SECRET,
                    security.membersSecret()));
        }
        files.addAll(backup.files());
        return files;
    }

    /**
     * Each run of the tool starts a JVM, so one run adds all settings. Strings are added as files too, so no value appears in an
     * argument or is altered. The entrypoint adds the bootstrap password to the existing keystore. Source:
     * elastic/elasticsearch AddFileKeyStoreCommand.java, docker-entrypoint.sh.
     */
    private Storage.@Nullable Keystore keystore() {
        Map<String, Env.SecretKey> secrets = backup.secureSettings();
        for (ElasticsearchOptions.SecureSetting setting :
                settings.options().values(ElasticsearchOptions.SECURE_SETTING)) {
            secrets.put(setting.name(), setting.value());
        }
        Map<String, String> plain = backup.plainSecureSettings();
        if (secrets.isEmpty() && plain.isEmpty()) {
            return null;
        }
        List<String> command = new ArrayList<>(List.of(ElasticsearchDistribution.KEYSTORE_TOOL, "add-file", "--force"));
        for (String name : secrets.keySet()) {
            command.add(name);
            command.add(Storage.SECRETS + "/" + name);
        }
        plain.forEach((name, value) -> {
            command.addAll(List.of(name, "/tmp/" + name));
            command.addAll(
                    0, List.of("sh", "-ec", "printf %s \"$1\" >\"$0\"; shift; exec \"$@\"", "/tmp/" + name, value));
        });
        return new Storage.Keystore(command, secrets);
    }

    /** Dedicated masters serve HTTP too, but only within the stack. */
    private List<Port> ports(Topology.NodeSet set) {
        Port http = http(settings);
        List<Port> ports = new ArrayList<>();
        ports.add(set.isData() ? http : new Port(http.name(), http.number(), Port.Role.PEER, http.appProtocol()));
        ports.add(new Port(TRANSPORT, TRANSPORT_PORT, Port.Role.PEER, "tcp"));
        if (hasReadinessPort()) {
            ports.add(new Port(READINESS, READINESS_PORT, Port.Role.PROBE, "tcp"));
        }
        return ports;
    }

    /**
     * Nodes become ready only with an elected master, which needs a majority of the initial master nodes, so all start in
     * parallel. The readiness port is open only while a master is known, and needs no password; HTTP also opens after 30 s
     * without a master. No liveness probe: a long garbage collection or recovery must not restart a data node.
     */
    private Lifecycle lifecycle(Topology.NodeSet set) {
        return new Lifecycle(
                Lifecycle.Start.PARALLEL,
                new Lifecycle.Probes(Lifecycle.patient(Probe.tcp(TRANSPORT)), readiness(set), null),
                set.isData() ? scripts.stop() : new Lifecycle.Stop(ShardScripts.SHUTDOWN_SECONDS, null),
                set.isData() ? DATA_MIN_READY : 0);
    }

    /** A dedicated master has the cluster state as soon as it has joined, and a single node has no peer to recover from. */
    private Probe readiness(Topology.NodeSet set) {
        Probe probe = set.isData() && !topology.singleNode()
                ? scripts.readiness(hasReadinessPort() ? READINESS_PORT : HTTP_PORT)
                : Probe.tcp(hasReadinessPort() ? READINESS : http(settings).name());
        return probe.every(hasReadinessPort() ? 5 : 10);
    }

    private List<Env> env(Topology.NodeSet set) {
        List<Env> env = new ArrayList<>();
        env.add(Env.podName());
        env.add(new Env("POD_IP", Env.Self.ADDRESS));
        env.add(Env.of("cluster.name", clusterName(settings)));
        env.add(new Env("node.name", Env.Self.NAME));
        if (set.roles() != null) {
            env.add(Env.of("node.roles", String.join(",", set.roles())));
        }
        env.add(Env.of("network.host", "0.0.0.0"));
        env.add(Env.of("network.publish_host", "$(POD_IP)"));
        discovery(env, set);
        if (hasReadinessPort()) {
            env.add(Env.of("readiness.port", Integer.toString(READINESS_PORT)));
        }
        if (!settings.options().get(ElasticsearchOptions.MEMORY_MAP)) {
            env.add(Env.of("node.store.allow_mmap", "false"));
        }
        security(env);
        env.addAll(backup.env());
        String options = set.heap() + " " + ElasticsearchDistribution.GC_LOG + " " + Storage.Scratch.NO_HEAP_DUMP
                + backup.jvmOptions();
        StringJoiner all = new StringJoiner(" ").add(options).add(DNS_CACHE);
        // The image selects G1. Source: elastic/elasticsearch distribution/src/config/jvm.options.
        new ServerJvm(new Advisories(ElasticsearchDistribution.RELEASES, version), ServerJvm.G1, List.of())
                .options(settings)
                .forEach(all::add);
        env.add(Env.of("ES_JAVA_OPTS", all.toString()));
        for (Map.Entry<String, String> line : config().entrySet()) {
            env.add(Env.of(line.getKey(), line.getValue()));
        }
        return env;
    }

    /**
     * One DNS name covers all master-eligible nodes: the server resolves it repeatedly until it finds a master. The initial
     * master nodes come from an optional ConfigMap, so deleting it disables bootstrapping without changing the pod template.
     * Only master-eligible nodes get the variable; on other nodes it is an error.
     */
    private void discovery(List<Env> env, Topology.NodeSet set) {
        if (topology.singleNode()) {
            env.add(Env.of("discovery.type", "single-node"));
            return;
        }
        env.add(Env.of(
                "discovery.seed_hosts",
                settings.dns().service(topology.masterSet().identity().headless())));
        if (set.isMaster()) {
            env.add(new Env(
                    "cluster.initial_master_nodes",
                    new Env.ConfigKey(bootstrapConfigName(), INITIAL_MASTER_NODES, true)));
        }
    }

    private List<ConfigData> bootstrapConfig() {
        if (topology.singleNode() || settings.options().get(ElasticsearchOptions.BOOTSTRAPPED)) {
            return List.of();
        }
        Map<String, String> data = new TreeMap<>();
        // The server compares with node.name and resolves nothing, so full DNS names would never match.
        data.put(
                INITIAL_MASTER_NODES,
                PeerExpression.of("{name}").forAll(topology.initialMasters(settings), List.of(), ","));
        return List.of(new ConfigData(bootstrapConfigName(), data).inPlace());
    }

    private String bootstrapConfigName() {
        return settings.name() + "-bootstrap";
    }

    /**
     * Nodes connect to each other by IP address, so they do not verify hostnames ({@code verification_mode=certificate}): any
     * certificate from the same CA is accepted as a node. A secure stack therefore has a CA for its nodes alone.
     */
    private void security(List<Env> env) {
        Security security = settings.security();
        ElasticsearchSecurityMode mode = ElasticsearchSecurityMode.of(security);
        if (!mode.isEnabled()) {
            env.add(Env.of("xpack.security.enabled", "false"));
            return;
        }
        env.add(Env.of("xpack.security.enabled", "true"));
        env.add(Env.of("xpack.security.transport.ssl.enabled", "true"));
        env.add(Env.of("xpack.security.transport.ssl.verification_mode", "certificate"));
        certificates(env, "xpack.security.transport.ssl.", mode.transportCertificate(), mode.transportTrust());
        env.add(Env.of("xpack.security.http.ssl.enabled", "true"));
        certificates(
                env,
                "xpack.security.http.ssl.",
                ElasticsearchDistribution.CERTIFICATES,
                List.of(ElasticsearchDistribution.CERTIFICATES));
        Env.SecretKey password = adminPassword(security);
        if (password != null) {
            // Not as a file: fsGroup gives the file a mode that the entrypoint rejects.
            env.add(new Env("ELASTIC_PASSWORD", password));
        }
    }

    private static void certificates(List<Env> env, String prefix, String directory, List<String> trusted) {
        env.add(Env.of(prefix + "key", directory + "/tls.key"));
        env.add(Env.of(prefix + "certificate", directory + "/tls.crt"));
        env.add(Env.of(prefix + "certificate_authorities", String.join("/ca.crt,", trusted) + "/ca.crt"));
    }

    /** Sorted by key, so that reordering the calls does not restart the pods. */
    private Map<String, String> config() {
        Map<String, String> config = new TreeMap<>();
        for (KeyValue line : settings.options().values(ElasticsearchOptions.CONFIG)) {
            config.put(line.key(), ElasticsearchConfig.encode(line.value()));
        }
        boolean setsKeepalives = Stream.concat(
                        config.keySet().stream(),
                        settings.envSettings().stream().map(call -> call.get().name()))
                .anyMatch(key -> key.matches("(?i).*(transport|network)[._]tcp[._]keep_.*"));
        if (!setsKeepalives && !topology.singleNode()) {
            // A Kubernetes node that loses power closes no connection. These let the kernel do that after 13 s.
            config.put("transport.tcp.keep_idle", "5");
            config.put("transport.tcp.keep_interval", "2");
            config.put("transport.tcp.keep_count", "4");
        }
        return config;
    }

    static String clusterName(Settings settings) {
        String name = settings.options().find(ElasticsearchOptions.CLUSTER_NAME);
        return name == null ? settings.name() : name;
    }

    private boolean hasReadinessPort() {
        return version.isAtLeast(ElasticsearchDistribution.READINESS_PORT);
    }
}
