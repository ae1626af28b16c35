package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.internal.generate.WriteLoss;
import dev.statefulstack.internal.generate.monitoring.JmxAgent;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.BootstrapGate;
import dev.statefulstack.internal.model.CatchUp;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Identity;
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
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Computes the model of a Cassandra stack. */
public final class CassandraModeler {
    /** Logs to the console only: the image's log files take up to 10 GB, and a pod over its emptyDir limit is evicted. */
    private static final String LOGBACK = "logback.xml";

    public static final String CONTAINER = "cassandra";

    /** The client port. It opens after the node has joined the ring and finished streaming. */
    public static final Port CQL = new Port("cql", 9042, Port.Role.CLIENT, "tcp");

    /** The internode port, with or without TLS. It opens before the node joins and stays open. */
    public static final Port INTRA = new Port("intra", 7000, Port.Role.PEER, "tcp");

    private static final String OWN_ADDRESS = "POD_IP";

    static final String SCRIPTS = "/etc/statefulstack/cassandra";
    private static final String START = "start.sh";
    private static final String RESTART = "restart.sh";

    /** The start script keeps this file until the node has joined the ring. */
    public static final String NEW_DISK = CassandraDistribution.DATA + "/new-disk";

    /** The image's default, set explicitly because it cannot change later. */
    public static final int NUM_TOKENS = 16;

    /** The grace period in seconds. A drain flushes memtables, and the default of 30 is too short for slow disks. */
    private static final int GRACE = 180;

    /** Seconds for gossip to settle before the next pod restarts. */
    private static final int MIN_READY = 5;

    /** The start script's file {@code new-disk} marks a node that had not joined when the gate was added. */
    private static final BootstrapGate GATE = new BootstrapGate(
            "[[ -d $volume/data/system && ! -e $volume/new-disk ]]",
            INTRA.name(),
            "is_open \"$POD_IP\" " + CQL.number(),
            false,
            "",
            Template.load("cassandra/gate.sh")
                    .fill(
                            "allow",
                            CassandraConfig.ALLOW_SETTINGS,
                            "setting",
                            CassandraConfig.SETTING + CassandraConfig.ALLOCATOR_FACTOR));

    private final Settings settings;
    private final Version version;
    private final RingLayout layout;
    private final @Nullable JmxAgent agent;
    private final List<Port> ports;
    private final String seeds;
    private final CassandraSecurity security;

    public CassandraModeler(Settings settings) {
        this.settings = settings;
        this.version =
                Objects.requireNonNull(Objects.requireNonNull(image(settings)).version());
        this.layout = RingLayout.of(settings);
        this.agent = settings.monitoring() == null
                ? null
                : new JmxAgent(
                        settings.name(),
                        JmxAgent.IMAGE,
                        JmxAgent.JAR,
                        JmxAgent.PORT,
                        Template.load("cassandra/metrics.yaml").fill());
        this.ports = agent == null ? List.of(CQL, INTRA) : List.of(CQL, INTRA, agent.port());
        this.seeds = seeds();
        this.security = new CassandraSecurity(settings.security());
    }

    /** The image that the user declared, otherwise the one recognised from the image name, otherwise null. */
    static @Nullable CassandraDistribution image(Settings settings) {
        CassandraDistribution named = settings.contract(CassandraOptions.IMAGE);
        ImageReference reference = settings.imageReference();
        return named != null || reference == null ? named : CassandraDistribution.recognise(reference);
    }

    public StackModel model() {
        List<Group> groups = new ArrayList<>();
        List<ServiceModel> members = new ArrayList<>();
        List<ServiceModel> clients = new ArrayList<>();
        List<Safeguards> guards = new ArrayList<>();
        for (RingLayout.Center center : layout.centers()) {
            for (RingLayout.RackPods part : center.parts()) {
                groups.add(group(center, part, usesSyncWaves(settings) ? groups.size() + 1 : 0));
            }
            members.add(new ServiceModel(
                    Identity.headless(center.objectName()), ServiceModel.Kind.MEMBERS, center.role(), ports));
            clients.add(new ServiceModel(center.objectName(), ServiceModel.Kind.CLIENTS, center.role(), List.of(CQL)));
            // Any two nodes of a datacenter can share replicas, whatever their racks, so only one may be evicted at a
            // time.
            guards.add(new Safeguards(center.objectName(), center.role(), ports, 1));
        }
        members.addAll(clients);
        ConfigData logging = new ConfigData(
                logging(),
                Collections.singletonMap(
                        LOGBACK, Template.load("cassandra/" + LOGBACK).fill("logs", CassandraDistribution.LOGS)));
        List<ConfigData> configs = new ArrayList<>(List.of(logging, new ConfigData(scripts(), scriptFiles())));
        if (agent != null) {
            configs.add(agent.config());
        }
        StackModel model =
                settings.model("cassandra", version.toString(), new StackModel.Parts(groups, members, guards, configs));
        return GATE.applyTo(model);
    }

    /** The automated repair settings, which work only in the file; empty if repairs are off. Tested with 5.0.9. */
    private String repairs() {
        String interval = settings.options().find(CassandraOptions.REPAIR_INTERVAL);
        return interval == null || !supportsAutoRepair()
                ? ""
                : Template.load("cassandra/auto-repair.yaml").fill("interval", interval);
    }

    private boolean supportsAutoRepair() {
        return version.isAtLeast(CassandraDistribution.FIRST_WITH_AUTO_REPAIR);
    }

    private String logging() {
        return settings.name() + "-logging";
    }

    private String scripts() {
        return settings.name() + "-scripts";
    }

    /** The container's command sources these, so that they can change its variables. */
    private static Map<String, String> scriptFiles() {
        Map<String, String> files = new TreeMap<>();
        files.put(START, Template.load("cassandra/" + START).fill());
        files.put(
                RESTART,
                Template.load("cassandra/" + RESTART)
                        .fill("data", CassandraDistribution.DATA, "logs", CassandraDistribution.LOGS));
        return files;
    }

    /** Whether Argo CD updates the racks one at a time. */
    static boolean usesSyncWaves(Settings settings) {
        return settings.options().find(CassandraOptions.SYNC_WAVES) != null;
    }

    private Group group(RingLayout.Center center, RingLayout.RackPods part, int wave) {
        Container container = new Container(
                CONTAINER,
                settings.image(),
                start(center),
                env(center, part),
                settings.resources(),
                new Container.Security(settings.user(CassandraDistribution.USER), true));
        Storage.Claim data = settings.claim("data", CassandraDistribution.DATA);
        List<Storage.Files> files = new ArrayList<>();
        files.add(new Storage.Files(
                "logging",
                CassandraDistribution.CONFIGURATION + "/" + LOGBACK,
                Storage.Files.Source.CONFIG_MAP,
                logging(),
                LOGBACK));
        files.add(new Storage.Files("scripts", SCRIPTS, Storage.Files.Source.CONFIG_MAP, scripts()));
        files.addAll(security.files());
        Storage storage = new Storage(
                List.of(settings.release() == null ? data : data.withSubPath(BitnamiChart.DATA_FOLDER)),
                CassandraDistribution.scratch(repairs() + security.settings()),
                files);
        return new Group(
                Group.Kind.STATEFUL,
                part.identity(),
                ports,
                container,
                agent == null ? storage : agent.addTo(storage),
                lifecycle(center),
                part.rack().zone(),
                null,
                wave);
    }

    /**
     * The image's command, after scripts for IPv6 and, unless {@code auto_bootstrap} is off, for an empty volume. The scripts
     * set variables with {@code printf}, because the checks skip variables assigned with {@code =} and must still check the seeds.
     */
    private Container.Command start(RingLayout.Center center) {
        String script =
                Template.load("cassandra/ipv6.sh").fill() + security.script() + CassandraBackup.restoreScript(settings);
        script += ". " + SCRIPTS + "/" + RESTART + "\n";
        if (!"false".equals(config(settings).get("auto_bootstrap"))) {
            String members = settings.dns().service(Identity.headless(center.objectName()));
            // plan would report a moved data directory if the command no longer named these paths.
            script += "members=" + members + "\nnew=" + NEW_DISK + "\nsystem=" + CassandraDistribution.DATA
                    + "/data/system\n. " + SCRIPTS + "/" + START + "\n";
        }
        script += "supervise docker-entrypoint.sh cassandra -f\n";
        return new Container.Command(List.of("bash", "-ec", script), List.of());
    }

    /**
     * Pods start in order, because only one node may join at a time; a pod is ready when it has joined. The startup
     * probe waits for commit log replay, not for the join. A node that is killed while it joins gets stuck, so the
     * liveness probe checks the internode port, which is open throughout.
     */
    private Lifecycle lifecycle(RingLayout.Center center) {
        Probe internode =
                Probe.exec("bash", "-c", isOpen(INTRA, BootstrapGate.orderedMarker(CassandraDistribution.DATA, false)));
        return new Lifecycle(
                Lifecycle.Start.ORDERED,
                new Lifecycle.Probes(
                        Lifecycle.patient(internode),
                        readiness(center).every(10).timeout(60).failures(3),
                        internode.every(30).timeout(10).failures(6)),
                new Lifecycle.Stop(GRACE, new Lifecycle.Run(List.of("nodetool", "drain"))),
                MIN_READY);
    }

    /**
     * Waits for gossip with every running peer. The CQL port waits for all peers but one, and only until a timeout. Source:
     * apache/cassandra StartupClusterConnectivityChecker.java.
     */
    private Probe readiness(RingLayout.Center center) {
        String waiting = BootstrapGate.orderedMarker(CassandraDistribution.DATA, true);
        String check = Template.load("cassandra/catch-up.sh")
                .fill(
                        "waiting",
                        waiting,
                        "alone",
                        Integer.toString(CatchUp.ALONE),
                        "members",
                        settings.dns().service(Identity.headless(center.objectName())),
                        "port",
                        Integer.toString(CQL.number()));
        return new CatchUp(isOpen(CQL, waiting), "{\n" + check + "}").probe("bash");
    }

    /** Returns a command that succeeds if the port is open, or the bootstrap gate's marker exists. */
    private static String isOpen(Port port, String marker) {
        return "[[ -e " + marker + " ]] || : <>\"/dev/tcp/$POD_IP/" + port.number() + "\"";
    }

    private List<Env> env(RingLayout.Center center, RingLayout.RackPods part) {
        Memory memory = Memory.of(settings);
        List<Env> env = new ArrayList<>();
        env.add(Env.podName());
        env.add(new Env(OWN_ADDRESS, Env.Self.ADDRESS));
        env.add(Env.of(CassandraConfig.SEEDS, seeds));
        env.add(Env.of(CassandraConfig.CLUSTER_NAME, clusterName()));
        env.add(Env.of(CassandraConfig.DATA_CENTER, center.name()));
        env.add(Env.of(CassandraConfig.RACK, part.rack().name()));
        env.add(Env.of(CassandraConfig.SNITCH, CassandraConfig.RACK_AWARE_SNITCH));
        env.add(Env.of(
                CassandraConfig.NUM_TOKENS, Integer.toString(settings.options().get(CassandraOptions.NUM_TOKENS))));
        // The image's auto-detection finds only IPv4 addresses.
        env.add(Env.of(CassandraConfig.LISTEN_ADDRESS, "$(" + OWN_ADDRESS + ")"));
        env.add(Env.of(CassandraConfig.MAX_HEAP, Memory.text(memory.heap())));
        // The server of 4.x and the nodetool of early 5.0 exit without it; G1 ignores it. Source:
        // conf/cassandra-env.sh.
        env.add(Env.of(
                CassandraConfig.YOUNG,
                Memory.text(memory.young(settings.resources().cpu()))));
        env.add(Env.of(CassandraConfig.MAX_DIRECT, Memory.text(memory.direct())));
        env.add(Env.of(CassandraConfig.EXTRA_OPTIONS, jvmOptions(memory)));
        env.addAll(security.env());
        return env;
    }

    /** The {@code cassandra.yaml} settings, sorted so that reordering calls does not restart the pods. */
    private static Map<String, String> config(Settings settings) {
        Map<String, String> config = new TreeMap<>();
        if (settings.release() != null) {
            BitnamiChart.addTo(config);
        }
        for (KeyValue line : settings.options().values(CassandraOptions.CONFIG)) {
            config.put(line.key(), line.value());
        }
        return config;
    }

    /** If the user configured TLS or authentication, the stack knows no Secret for it. */
    public static ClientNeeds clientNeeds(Settings settings) {
        Security security = settings.security();
        CassandraSecurityMode mode = CassandraSecurityMode.of(security);
        Map<String, ClientNeeds.User> users = mode.managesRoles()
                ? new CassandraSecurity(security).users()
                : hasCustomAuthenticator(settings) ? Collections.emptyMap() : null;
        return new ClientNeeds(
                null,
                mode.clientTls().acceptsTls() || hasCustomTls(settings),
                Env.SecretKey.of(security.tlsSecret(), "ca.crt"),
                users,
                hasCustomAccess(settings) ? null : "call .secure() and .login(name)");
    }

    /** Whether clients need a password or a CA that the stack does not know. */
    static boolean hasCustomAccess(Settings settings) {
        return hasCustomAuthenticator(settings) || hasCustomTls(settings);
    }

    public static boolean hasCustomAuthenticator(Settings settings) {
        Map<String, String> config = config(settings);
        String authenticator = config.getOrDefault(
                "authenticator",
                config.getOrDefault("authenticator.class_name", CassandraConfig.ALLOW_ALL_AUTHENTICATOR));
        return !authenticator.endsWith(CassandraConfig.ALLOW_ALL_AUTHENTICATOR);
    }

    private static boolean hasCustomTls(Settings settings) {
        return "true".equals(config(settings).get("client_encryption_options.enabled"));
    }

    private String jvmOptions(Memory memory) {
        StringJoiner options = new StringJoiner(" ").add(Storage.Scratch.NO_HEAP_DUMP);
        if (!version.isAtLeast(CassandraDistribution.CAPS_DIRECT_MEMORY)) {
            options.add("-XX:MaxDirectMemorySize=" + Memory.text(memory.direct()));
        }
        if (settings.hasIpv6()) {
            // ipv6.sh sets this only if the pod's first address is IPv6.
            options.add("-Djava.net.preferIPv4Stack=false");
        }
        if (supportsAutoRepair()) {
            options.add(CassandraConfig.REPAIR_TABLES);
        }
        if (agent != null) {
            // nodetool does not get these options. Source: apache/cassandra bin/nodetool.
            options.add(agent.flag());
        }
        for (String option : CassandraDistribution.jvm(version).options(settings)) {
            options.add(option);
        }
        Map<String, String> config = config(settings);
        config.putIfAbsent(
                CassandraSizing.CONNECTIONS, Long.toString(new CassandraSizing(settings).defaultConnections()));
        CommitLog.addTo(config, WriteLoss.isAccepted(settings.options()));
        options.add(CassandraConfig.ALLOW_SETTINGS);
        for (Map.Entry<String, String> line : config.entrySet()) {
            options.add(CassandraConfig.SETTING + line.getKey() + "=" + EnvReferences.escape(line.getValue()));
        }
        return options.toString();
    }

    /** The stack's own seeds, followed by the external ones. */
    private String seeds() {
        String own = PeerExpression.of("{host}").forAll(layout.seeds(settings.dns()), ports, ",");
        StringJoiner all = new StringJoiner(",").add(own);
        for (List<String> external : settings.options().values(CassandraOptions.EXTERNAL_SEEDS)) {
            for (String seed : external) {
                all.add(seed);
            }
        }
        return all.toString();
    }

    private String clusterName() {
        String name = settings.options().find(CassandraOptions.CLUSTER_NAME);
        return name == null ? settings.name() : name;
    }
}
