package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.text.values.JavaProperties;
import dev.statefulstack.internal.text.values.Names;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Maps {@code server.properties} keys to environment variables, and lists the keys that the stack computes. */
public final class KafkaConfig {
    public static final String PREFIX = "KAFKA_";

    /** The variable with the JVM's performance flags. */
    static final String PERFORMANCE_OPTIONS = "KAFKA_JVM_PERFORMANCE_OPTS";

    /** Computed keys, each with the fix to suggest. */
    private static final Map<String, String> COMPUTED = new TreeMap<>();

    /** Computed variables that do not map to a key. */
    private static final Map<String, String> COMPUTED_VARIABLES = new TreeMap<>();

    static {
        String members = "it is derived from .replicas(n)";
        String ports = "call .clientPort(n), .internalPort(n) or .controllerPort(n)";
        COMPUTED.put("node.id", "it is the pod's ordinal; call .firstOrdinal(n)");
        COMPUTED.put("broker.id", "it is the pod's ordinal; call .firstOrdinal(n)");
        COMPUTED.put("broker.rack", "the same rack for all brokers has no effect; call .racksFromZones()");
        COMPUTED.put("process.roles", "every node is broker and controller, unless you call .dedicatedControllers(n)");
        COMPUTED.put("controller.quorum.voters", members + ", .firstOrdinal(n), the name and the namespace");
        COMPUTED.put("controller.listener.names", ports);
        COMPUTED.put("listeners", ports);
        COMPUTED.put("advertised.listeners", ports + ", .namespace(name) or .clusterDomain(name)");
        COMPUTED.put("listener.security.protocol.map", ports);
        COMPUTED.put("inter.broker.listener.name", ports);
        COMPUTED.put("security.inter.broker.protocol", ports);
        COMPUTED.put("log.dir", "data is on the volume; call .storage(size)");
        COMPUTED.put("log.dirs", "data is on the volume; call .storage(size)");
        COMPUTED.put("default.replication.factor", "call .defaultReplicationFactor(n)");
        COMPUTED.put("min.insync.replicas", "call .minInSyncReplicas(n)");
        COMPUTED.put("offsets.topic.replication.factor", members);
        COMPUTED.put("transaction.state.log.replication.factor", members);
        COMPUTED.put("transaction.state.log.min.isr", members);
        COMPUTED.put("share.coordinator.state.topic.replication.factor", members);
        COMPUTED.put("share.coordinator.state.topic.min.isr", members);
        COMPUTED.put(
                "sasl.mechanism.inter.broker.protocol",
                "call .memberPasswords(secret) for SASL/PLAIN, or .internalTls(secret) for mTLS. SCRAM would need users that"
                        + " exist before the brokers start");
        COMPUTED.put(
                "sasl.mechanism.controller.protocol",
                "call .memberPasswords(secret) for SASL/PLAIN; controllers cannot use SCRAM, because they store its credentials"
                        + " themselves (KAFKA-15513)");
        COMPUTED.put("zookeeper.connect", "remove it: the stack runs in KRaft mode, without ZooKeeper");

        COMPUTED_VARIABLES.put("CLUSTER_ID", "call .clusterId(id)");
        COMPUTED_VARIABLES.put("KAFKA_HEAP_OPTS", "call .heap(size) or .memory(size)");
        COMPUTED_VARIABLES.put(PERFORMANCE_OPTIONS, "call .jvmOption(option), which takes precedence");
    }

    private KafkaConfig() {}

    /** Returns the user's value of a broker setting: null if there is none, and empty if only the pod knows it. */
    static @Nullable String custom(Settings settings, String key) {
        String ofVariable = settings.envText(variable(key));
        return ofVariable != null
                ? ofVariable
                : settings.options().sorted(KafkaOptions.CONFIG).get(key);
    }

    /** The fix for setting a computed key; null if the key is not computed. */
    static @Nullable String fixForComputedKey(String key) {
        return COMPUTED.get(key);
    }

    /** The fix for setting a computed variable; null if the variable is not computed. */
    static @Nullable String fixForComputedVariable(String name) {
        String instead = COMPUTED_VARIABLES.get(name);
        return instead != null || !name.startsWith(PREFIX) ? instead : fixForComputedKey(key(name));
    }

    /** The variable that the images turn into the key: a dot is {@code _}, {@code _} is two, a dash is three. */
    public static String variable(String key) {
        StringBuilder name = new StringBuilder(PREFIX);
        for (int i = 0; i < key.length(); i++) {
            char c = key.charAt(i);
            switch (c) {
                case '.' -> name.append('_');
                case '_' -> name.append("__");
                case '-' -> name.append("___");
                default -> name.append(Character.toUpperCase(c));
            }
        }
        return name.toString();
    }

    /** The key that the images derive from a variable. */
    static String key(String variable) {
        String dotted =
                variable.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '.');
        return dotted.replace("...", "-").replace("..", "_");
    }

    /** Whether a part between dots, dashes and underscores is a single character. */
    static boolean hasSingleLetter(String key) {
        int length = 0;
        for (int i = 0; i <= key.length(); i++) {
            if (i == key.length() || "._-".indexOf(key.charAt(i)) >= 0) {
                if (length == 1) {
                    return true;
                }
                length = 0;
            } else {
                length++;
            }
        }
        return false;
    }

    /** Whether the key survives the conversion to a variable name and back. */
    static boolean isExpressible(String key) {
        if (key.isEmpty()) {
            return false;
        }
        return Names.containsOnly(key, "._-") && key(variable(key)).equals(key);
    }

    /** Encodes a value for its variable. The images copy that into {@code server.properties} without escaping. */
    static String encode(String value) {
        return EnvReferences.escape(JavaProperties.escape(value));
    }

    /** Returns the value that the server reads from a variable, with its references unexpanded. */
    public static String decode(String text) {
        return JavaProperties.unescape(EnvReferences.unescape(text));
    }
}
