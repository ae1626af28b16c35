package dev.statefulstack.internal.systems.rabbitmq;

import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.PortRange;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Peers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Renders {@code rabbitmq.conf} and {@code enabled_plugins}. */
public final class RabbitMqConfig {
    /** The first version with unlimited peer discovery retries. Source: rabbitmq/rabbitmq-server v4.1.0 rabbit.schema. */
    private static final Version UNLIMITED_DISCOVERY_RETRIES = Version.of(4, 1, 0);

    /** Source: release notes of 3.13.3. */
    private static final Version DEFAULT_QUEUE_TYPE = Version.of(3, 13, 3);

    /** The first version without Mnesia, which needs a partition handling strategy. Source: release notes of 4.3.0. */
    private static final Version RAFT_ONLY = Version.of(4, 3, 0);

    /** The first version with this setting. */
    private static final Version ANONYMOUS_LOGIN_USER = Version.of(4, 0, 0);

    /** The first version that supports Khepri as its metadata store. Source: release notes of 4.0.1. */
    private static final Version KHEPRI = Version.of(4, 0, 0);

    /**
     * How long a write to Khepri may take. A starting node writes to it while its quorum queues catch up, and exits after a
     * timeout. The answer waits behind up to 128 MB of queue data from each peer, which can outlast the default of 30 s.
     * Sources: rabbitmq/rabbitmq-server v4.3.5 rabbit_nodes.erl, rabbit_db_rtparams.erl, scripts/rabbitmq-env.
     */
    private static final int METADATA_TIMEOUT_SECONDS = 60;

    /** The name of the placeholder in {@link #text}. */
    static final String NODES = "nodes";

    private static final String METADATA_TIMEOUT = "metadata_store.khepri.default_timeout";

    private final Settings settings;
    private final RabbitMqSecurityMode mode;
    private final @Nullable Version version;
    private final Map<String, String> lines = new LinkedHashMap<>();

    public RabbitMqConfig(Settings settings) {
        this.settings = settings;
        mode = RabbitMqSecurityMode.of(settings.security());
        ImageReference image = settings.imageReference();
        this.version = image == null ? null : image.version();
    }

    /** An image without a version in its tag is treated as the latest. */
    private boolean isAtLeast(Version other) {
        return version == null || version.isAtLeast(other);
    }

    /** The text of {@code enabled_plugins}. */
    public String plugins() {
        Set<String> plugins = new LinkedHashSet<>(List.of("rabbitmq_management", "rabbitmq_prometheus"));
        plugins.addAll(settings.options().values(RabbitMqOptions.PLUGIN));
        return "[" + String.join(",", plugins) + "].\n";
    }

    /**
     * The value of the placeholder in {@link #text}. It lists all nodes, because an unlisted node would form a separate
     * cluster if it started first. Only nodes without data read the list, so scaling up restarts no pod.
     * Source: rabbitmq/rabbitmq-server v4.3.5 rabbit_peer_discovery.erl.
     *
     * <p>With {@code peer_discovery_backend = k8s}, the first node never joins another, even if it has lost its disk.
     */
    public Map<String, Peers> nodes() {
        Peers list = Peers.first(3, "cluster_formation.classic_config.nodes.{id} = rabbit@{host}")
                .andRest()
                .idBase(1)
                .separatedBy("\n");
        return Collections.singletonMap(NODES, list);
    }

    /** The text of {@code rabbitmq.conf}, with the placeholder {@code @{nodes}}. */
    public String text() {
        StringBuilder text = new StringBuilder();
        lines().forEach((key, value) ->
                text.append(key).append(" = ").append(ConfValue.encode(value)).append('\n'));
        return text.append("@{" + NODES + "}\n").toString();
    }

    /** Returns the computed settings, and those of {@code config}. */
    public Map<String, String> lines() {
        Options options = settings.options();
        cluster();
        lines.putAll(new RabbitMqSizing(settings).limits());
        lines.put("auth_mechanisms.1", "PLAIN");
        lines.put("auth_mechanisms.2", "AMQPLAIN");
        if (mode.clientTls().acceptsTls()) {
            encryption(RabbitMqOptions.servesPlaintext(settings));
        }
        if (mode.refusesAnonymous()) {
            refuseAnonymousClients();
        }
        if (settings.hasIpv6()) {
            // Unlike the other listeners, those for HTTP default to IPv4.
            if (mode.clientTls().acceptsPlaintext()) {
                lines.put("management.tcp.ip", "::");
            }
            if (mode.clientTls().acceptsTls()) {
                lines.put("management.ssl.ip", "::");
            }
            lines.put("prometheus.tcp.ip", "::");
        }
        if (options.find(RabbitMqOptions.DEFINITIONS) != null) {
            lines.put("load_definitions", RabbitMqOptions.DEFINITIONS_FOLDER);
        }
        for (KeyValue line : options.values(RabbitMqOptions.CONFIG)) {
            lines.put(line.key(), line.value());
        }
        return lines;
    }

    /**
     * The ports on which nodes replicate streams. Any AMQP client can declare a stream, also without the stream plugin. The
     * default is that of RabbitMQ's networking documentation.
     */
    public PortRange streamReplication() {
        int first = port("stream.replication.port_range.min", 6000);
        return new PortRange(first, Math.max(first, port("stream.replication.port_range.max", 6500)));
    }

    /** The timeout of a write to Khepri, in seconds: the stack's, or a longer one of {@code config}. */
    public int longestMetadataWrite() {
        return Math.max(METADATA_TIMEOUT_SECONDS, (number(METADATA_TIMEOUT) + 999) / 1000);
    }

    private int port(String key, int otherwise) {
        int port = number(key);
        return port > 0 && port <= 65_535 ? port : otherwise;
    }

    /** Returns the value that {@code config} gives a setting, or 0 unless it is a number of up to nine digits. */
    private int number(String key) {
        int number = 0;
        for (KeyValue line : settings.options().values(RabbitMqOptions.CONFIG)) {
            if (line.key().equals(key)) {
                String value = line.value().strip();
                number = Names.isDecimal(value, 9) ? Integer.parseInt(value) : 0;
            }
        }
        return number;
    }

    private void cluster() {
        lines.put("cluster_name", settings.name());
        lines.put("cluster_formation.peer_discovery_backend", "classic_config");
        // A node without data that finds no peer within this many seconds forms a separate cluster, and never rejoins.
        // Before 3.13 the first node always waits that long.
        lines.put(
                "cluster_formation.discovery_retry_limit", isAtLeast(UNLIMITED_DISCOVERY_RETRIES) ? "unlimited" : "60");
        // The import of definitions waits for enough nodes for the queue replicas. Capped, so that scaling up restarts
        // no pod.
        lines.put("cluster_formation.target_cluster_size_hint", Integer.toString(Math.min(settings.replicas(), 3)));
        if (isAtLeast(KHEPRI)) {
            lines.put(METADATA_TIMEOUT, Integer.toString(METADATA_TIMEOUT_SECONDS * 1000));
        }
        if (!isAtLeast(RAFT_ONLY)) {
            lines.put("cluster_partition_handling", "pause_minority");
        }
        // Clients of a Bitnami release redeclare their classic queues, which fails if the default type changes.
        if (isAtLeast(DEFAULT_QUEUE_TYPE) && settings.release() == null) {
            lines.put("default_queue_type", "quorum");
        }
    }

    private void encryption(boolean isPlainToo) {
        listener("listeners.tcp", "listeners.ssl.default", isPlainToo, RabbitMqOptions.AMQPS);
        List<String> withCertificate = new ArrayList<>(List.of("ssl_options", "management.ssl"));
        for (PluginProtocol protocol : PluginProtocol.of(settings)) {
            listener(protocol.plaintextKey(), protocol.tlsPortKey(), isPlainToo, protocol.encrypted);
            if (protocol.isWebSocket()) {
                withCertificate.add(protocol.id() + ".ssl");
                if (settings.hasIpv6()) {
                    lines.put(protocol.id() + ".ssl.ip", "::");
                }
            }
        }
        if (mode.clientTls().acceptsPlaintext()) {
            lines.put("management.tcp.port", Integer.toString(RabbitMqOptions.MANAGEMENT_PLAIN));
        }
        lines.put("management.ssl.port", Integer.toString(RabbitMqOptions.MANAGEMENT_TLS));
        for (String listener : withCertificate) {
            lines.put(listener + ".cacertfile", RabbitMqOptions.TLS_FOLDER + "/ca.crt");
            lines.put(listener + ".certfile", RabbitMqOptions.TLS_FOLDER + "/tls.crt");
            lines.put(listener + ".keyfile", RabbitMqOptions.TLS_FOLDER + "/tls.key");
        }
    }

    /** By default they run as {@code guest}, which imported definitions often contain. */
    private void refuseAnonymousClients() {
        if (isAtLeast(ANONYMOUS_LOGIN_USER)) {
            lines.put("anonymous_login_user", "none");
        }
        if (PluginProtocol.of(settings).contains(PluginProtocol.MQTT)) {
            lines.put("mqtt.allow_anonymous", "false");
        }
    }

    private void listener(String plaintextKey, String tlsPortKey, boolean isPlainToo, int port) {
        if (!isPlainToo) {
            lines.put(plaintextKey, "none");
        }
        lines.put(tlsPortKey, Integer.toString(port));
    }
}
