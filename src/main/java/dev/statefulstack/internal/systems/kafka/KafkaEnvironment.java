package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.PeerExpression;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Env;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;

/** The environment variables of one node group, from which the image renders {@code server.properties}. */
public final class KafkaEnvironment {
    /** A topic is created with the controllers' value from this version on, and brokers warn if they have one. */
    private static final Version CONTROLLERS_CREATE_TOPICS = Version.of(4, 3, 0);

    /** The first version with share groups and their settings. */
    private static final Version SHARE_GROUPS = Version.of(4, 0, 0);

    /** JVM arguments for the server only, not for the CLI tools. Source: apache/kafka bin/kafka-server-start.sh. */
    public static final String SERVER_ARGUMENTS = "EXTRA_ARGS";

    /** The offset between pod ordinal and node id, if they differ. */
    static final String ID_BASE = "NODE_ID_BASE";

    private final Settings settings;
    private final KafkaDistribution image;
    private final Version version;
    private final NodeGroup nodes;
    private final List<Listener> all;
    private final Map<String, Env> byName = new LinkedHashMap<>();

    KafkaEnvironment(Settings settings, KafkaDistribution image, NodeGroup nodes, List<Listener> all) {
        this.settings = settings;
        this.image = image;
        this.version = Objects.requireNonNull(image.kafka());
        this.nodes = nodes;
        this.all = all;
    }

    /**
     * The variables, ordered so that each refers only to earlier ones.
     *
     * @param ordinalLabel whether the node's id is in a label of the pod; otherwise a wrapper sets it
     */
    List<Env> variables(boolean ordinalLabel, NodeGroup voters) {
        add(Env.podName());
        if (ordinalLabel) {
            add(new Env(ConfigKey.NODE_ID.variable(), Env.Self.ORDINAL));
        }
        if (nodes.identity().idBase() > 0) {
            add(Env.of(ID_BASE, Integer.toString(nodes.identity().idBase())));
        }
        add(new Env("CLUSTER_ID", clusterId()));
        set(ConfigKey.ROLES, nodes.kind().processRoles());
        set(
                ConfigKey.VOTERS,
                PeerExpression.of("{id}@{host}:{port:controller}")
                        .forAll(voters.identity().members(settings.dns()), voters.ports(), ","));
        // Nodes connect to the first.
        StringJoiner controllers = new StringJoiner(",");
        for (Listener listener : all) {
            if (listener.isController()) {
                controllers.add(listener.name());
            }
        }
        set(ConfigKey.CONTROLLER_LISTENERS, controllers.toString());
        listeners();
        if (nodes.kind().isBroker() && settings.options().find(KafkaOptions.RACKS) != null) {
            racks();
        }
        set(
                ConfigKey.LOG_DIRS,
                settings.release() == null ? ImageFamily.LOG_DIRS : ImageFamily.DATA + "/" + BitnamiChart.DATA_FOLDER);
        replication(KafkaReplication.of(settings));
        add(Env.of("KAFKA_HEAP_OPTS", heapOptions()));
        if (image.contract().performanceOptions() != null) {
            add(Env.of(KafkaConfig.PERFORMANCE_OPTIONS, image.contract().performanceOptions()));
        }
        add(Env.of(SERVER_ARGUMENTS, serverArguments()));
        for (Map.Entry<String, String> line : config().entrySet()) {
            if (nodes.kind().isController()
                    || !line.getKey().equals(ConfigKey.PARTITIONS.name())
                    || brokersCreateTopics()) {
                set(ConfigKey.of(line.getKey()), line.getValue());
            }
        }
        return List.copyOf(byName.values());
    }

    private void listeners() {
        StringJoiner own = new StringJoiner(",");
        StringJoiner advertised = new StringJoiner(",");
        for (Listener listener : nodes.listeners()) {
            String port = ":{port:" + listener.port().name() + "}";
            // An empty host binds to all interfaces; Kafka 3.9.0 rejects 0.0.0.0 for the controller.
            own.add(listener.name() + "://" + port);
            // The controller listener is never advertised: up to 3.8 that is an error, and later the voter list
            // suffices.
            if (listener.isExternal()) {
                advertised.add(
                        Objects.requireNonNull(ExternalAddresses.of(settings)).advertised(nodes.identity()));
            } else if (!listener.isController()) {
                advertised.add(self(listener.name() + "://{host}" + port));
            }
        }
        set(ConfigKey.LISTENERS, self(own.toString()));
        if (nodes.kind().isBroker()) {
            set(ConfigKey.ADVERTISED, advertised.toString());
        }
        StringJoiner protocols = new StringJoiner(",");
        for (Listener listener : all) {
            // Dedicated controllers do not list optional listeners, so adding one does not restart them.
            if (nodes.kind().isBroker() || listener.isStandard()) {
                protocols.add(listener.name() + ":" + listener.protocol());
            }
        }
        set(ConfigKey.PROTOCOLS, protocols.toString());
        if (nodes.kind().isBroker()) {
            set(ConfigKey.INTER_BROKER_LISTENER, nodes.internal().name());
        }
        for (Listener listener : all) {
            // Brokers are clients of the controllers, and authenticate with the controller listener's settings.
            if (!listener.isController() && !listener.isAmong(nodes.listeners())) {
                continue;
            }
            for (Map.Entry<String, String> line : listener.config().entrySet()) {
                set(ConfigKey.of(line.getKey()), line.getValue());
            }
        }
    }

    /** Spreads replicas across zones, and lets consumers fetch from a replica in their zone. */
    private void racks() {
        add(new Env(ConfigKey.RACK.variable(), Env.Self.ZONE));
        set(ConfigKey.REPLICA_SELECTOR, "org.apache.kafka.common.replica.RackAwareReplicaSelector");
    }

    /**
     * Sets the replication factors and minimums.
     * Kafka's defaults are 1 for user topics and 3 for internal topics, and neither fits every cluster size.
     *
     * <p>The controllers supply the default replication factor, so dedicated controllers need it too. Source: tested on
     * Kafka 3.6.1 and 4.4.0; KAFKA-19655.
     */
    private void replication(KafkaReplication defaults) {
        int factor = defaults.internalFactor();
        int inSync = KafkaReplication.minInSyncFor(factor);
        if (nodes.kind().isController() || brokersCreateTopics()) {
            set(ConfigKey.FACTOR, defaults.factor());
        }
        set(ConfigKey.MIN_IN_SYNC, defaults.minInSync());
        if (nodes.kind() == NodeGroup.Kind.CONTROLLER
                || (nodes.kind() == NodeGroup.Kind.BROKER && brokersCreateTopics())) {
            set(ConfigKey.PARTITIONS, 1);
        }
        if (nodes.kind().isBroker()) {
            set(ConfigKey.OFFSETS_FACTOR, factor);
            set(ConfigKey.TRANSACTIONS_FACTOR, factor);
            set(ConfigKey.TRANSACTIONS_MIN_IN_SYNC, inSync);
            if (version.isAtLeast(SHARE_GROUPS)) {
                set(ConfigKey.SHARES_FACTOR, factor);
                set(ConfigKey.SHARES_MIN_IN_SYNC, inSync);
            }
            // Clients of a Bitnami release may rely on it: the chart leaves it enabled.
            set(ConfigKey.AUTO_CREATE, Boolean.toString(settings.release() != null));
        }
    }

    private boolean brokersCreateTopics() {
        return !version.isAtLeast(CONTROLLERS_CREATE_TOPICS);
    }

    /** Sorted by key, so that reordering calls does not restart the pods. */
    private Map<String, String> config() {
        Map<String, String> config = new TreeMap<>();
        if (nodes.kind().isBroker()) {
            config.putAll(new RecordLimits(settings, version).ofBrokers());
            config.putAll(new KafkaSizing(settings).ofBrokers());
        }
        for (KeyValue line : settings.options().values(KafkaOptions.CONFIG)) {
            config.put(line.key(), KafkaConfig.encode(line.value()));
        }
        KafkaSecurityMode mode = KafkaSecurityMode.of(settings);
        if (mode.managesAcls()) {
            config.put(ConfigKey.AUTHORIZER.name(), "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
            // The first is the subject of the members' certificate.
            config.merge(
                    ConfigKey.SUPER_USERS.name(),
                    "User:CN=" + settings.name() + ";User:" + Passwords.ADMIN,
                    (given, own) -> own + ";" + given);
        }
        if (mode.keepsFormerUsers() && !KafkaState.hasAuthorizer(settings.withoutSecure())) {
            admitFormerUsers(config);
        }
        return config;
    }

    /** Whoever connects to a former listener had all permissions, and keeps them until that listener closes. */
    private void admitFormerUsers(Map<String, String> config) {
        StringBuilder users = new StringBuilder(";User:ANONYMOUS");
        Passwords.formerUsers(settings).forEach(user -> users.append(";User:").append(user));
        if (Passwords.offersScram(settings.withoutSecure())) {
            settings.security().logins().forEach(login -> users.append(";User:").append(login.name()));
        }
        config.merge(ConfigKey.SUPER_USERS.name(), users.toString(), String::concat);
        for (Listener listener : nodes.listeners()) {
            if (listener.protocol().equals("SSL") && !listener.security().isOfMembers()) {
                // The subjects of their certificates are unknown here.
                config.put(
                        Listener.CONFIG + Listener.lowerCase(listener.name()) + ".ssl.principal.mapping.rules",
                        "RULE:^.+/ANONYMOUS/");
            }
        }
    }

    private Env.Source clusterId() {
        Env.Source id = settings.options().find(KafkaOptions.CLUSTER_ID);
        return id == null ? new Env.Text(ClusterId.derive(settings.target().namespace(), settings.name())) : id;
    }

    /**
     * Exits on OutOfMemoryError, because the server would otherwise pass its probes without serving clients. Limits the
     * garbage collection logs, which take up to 1 GB by default. Source: tested on Kafka 4.4.0 and 3.9.1.
     */
    private String serverArguments() {
        String own = "-name kafkaServer -XX:+ExitOnOutOfMemoryError -Xlog:gc*:file="
                + image.contract().logs() + "/kafkaServer-gc.log:time,tags:filecount=3,filesize=10M";
        StringJoiner all = new StringJoiner(" ").add(own).add(Kafka.DNS_CACHE);
        if (nodes.metrics() != null) {
            all.add(nodes.metrics().flag());
        }
        Kafka.jvm(version)
                .options(settings, settings.options().values(KafkaOptions.ARGUMENTS))
                .forEach(all::add);
        return all.toString();
    }

    private String heapOptions() {
        String heap = nodes.kind().isBroker() ? settings.options().find(KafkaOptions.HEAP) : null;
        if (heap == null) {
            return "-XX:InitialRAMPercentage=50 -XX:MaxRAMPercentage=50";
        }
        String size = jvmSize(Objects.requireNonNull(Quantities.parseBytes(heap)));
        return "-Xms" + size + " -Xmx" + size;
    }

    /** Formats a size in the largest unit that divides it; the JVM's suffixes are powers of 1024. */
    static String jvmSize(long bytes) {
        if (bytes % (1 << 20) == 0) {
            return (bytes >> 20) + "m";
        }
        return bytes % (1 << 10) == 0 ? (bytes >> 10) + "k" : Long.toString(bytes);
    }

    private String self(String expression) {
        return PeerExpression.of(expression).forOne(nodes.identity().self(settings.dns()), nodes.ports());
    }

    private void set(ConfigKey key, int value) {
        set(key, Integer.toString(value));
    }

    /** Sets a key; an existing key keeps its position. */
    private void set(ConfigKey key, String value) {
        add(Env.of(key.variable(), value));
    }

    private void add(Env env) {
        byName.put(env.name(), env);
    }
}
