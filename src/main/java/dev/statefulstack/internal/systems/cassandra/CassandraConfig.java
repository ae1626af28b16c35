package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.lint.settings.ServerSettings;
import dev.statefulstack.internal.text.values.Names;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The keys of {@code cassandra.yaml} and the image's variables, and which of them the stack computes. Source:
 * docker-library/cassandra docker-entrypoint.sh; apache/cassandra conf/cassandra-env.sh and conf/cassandra.yaml.
 */
public final class CassandraConfig {
    /** The prefix of the variables that the entrypoint reads. */
    static final String PREFIX = "CASSANDRA_";

    public static final String SEEDS = "CASSANDRA_SEEDS";
    public static final String CLUSTER_NAME = "CASSANDRA_CLUSTER_NAME";
    public static final String DATA_CENTER = "CASSANDRA_DC";
    public static final String RACK = "CASSANDRA_RACK";
    public static final String SNITCH = "CASSANDRA_ENDPOINT_SNITCH";
    public static final String NUM_TOKENS = "CASSANDRA_NUM_TOKENS";
    public static final String LISTEN_ADDRESS = "CASSANDRA_LISTEN_ADDRESS";
    public static final String RPC_ADDRESS = "CASSANDRA_RPC_ADDRESS";
    public static final String MAX_HEAP = "MAX_HEAP_SIZE";
    public static final String MAX_DIRECT = "MAX_DIRECT_MEMORY_SIZE";
    static final String YOUNG = "HEAP_NEWSIZE";
    public static final String EXTRA_OPTIONS = "JVM_EXTRA_OPTS";

    /** The only snitch that reads datacenter and rack from the variables. */
    public static final String RACK_AWARE_SNITCH = "GossipingPropertyFileSnitch";

    /** Enables overriding {@code cassandra.yaml} with {@link #SETTING} system properties. */
    static final String ALLOW_SETTINGS = "-Dcassandra.config.allow_system_properties=true";

    /**
     * Creates the tables for automated repair. Also set if repairs are off: a node that once had it does not start without it.
     * Source: apache/cassandra NEWS.txt, 5.0.8.
     */
    public static final String REPAIR_TABLES = "-Dcassandra.autorepair.enable=true";

    /** The default authenticator, which admits everyone. Source: apache/cassandra conf/cassandra.yaml, authenticator. */
    public static final String ALLOW_ALL_AUTHENTICATOR = "AllowAllAuthenticator";

    /** The prefix of a system property that overrides a key of {@code cassandra.yaml}. */
    static final String SETTING = "-Dcassandra.settings.";

    /** The replication factor for which a new node's tokens are allocated. The image sets 3. */
    public static final String ALLOCATOR_FACTOR = "allocate_tokens_for_local_replication_factor";

    private static final Pattern DURATION = Pattern.compile("([0-9]{1,9})([dhms])");

    private static final Map<String, String> COMPUTED = new TreeMap<>();
    private static final Map<String, String> COMPUTED_VARIABLES = new TreeMap<>();

    /** Variables of the image that may be set. */
    private static final Set<String> KNOWN = new TreeSet<>();

    /** Variables of other images and older versions, each with the fix to suggest. */
    private static final Map<String, String> FOREIGN = new TreeMap<>();

    static {
        String address = "every pod listens on its own IP address and broadcasts it";
        String ports = "the ports are fixed at 7000 and 9042, which Services, probes and the NetworkPolicy use";
        String directories = "all data is in " + CassandraDistribution.DATA + " on the volume; call .storage(size)";
        String seeds = "call .initialReplicas(n) or .externalSeeds(names)";
        String snitch =
                "it is " + RACK_AWARE_SNITCH + ", because other snitches ignore the configured datacenter and rack";

        COMPUTED.put("cluster_name", "call .clusterName(name)");
        COMPUTED.put("num_tokens", "call .numTokens(n)");
        COMPUTED.put("initial_token", "all pods would have the same tokens; call .numTokens(n)");
        COMPUTED.put("endpoint_snitch", snitch);
        COMPUTED.put("seed_provider", seeds);
        for (String key : new String[] {
            "listen_address",
            "listen_interface",
            "broadcast_address",
            "rpc_address",
            "rpc_interface",
            "broadcast_rpc_address"
        }) {
            COMPUTED.put(key, address);
        }
        for (String key : new String[] {"storage_port", "native_transport_port"}) {
            COMPUTED.put(key, ports);
        }
        for (String key : new String[] {
            "data_file_directories",
            "local_system_data_file_directory",
            "commitlog_directory",
            "hints_directory",
            "saved_caches_directory",
            "cdc_raw_directory"
        }) {
            COMPUTED.put(key, directories);
        }

        COMPUTED.put("auto_repair", "call .repairInterval(interval) or .withoutRepairs()");

        COMPUTED_VARIABLES.put(SEEDS, seeds);
        COMPUTED_VARIABLES.put(CLUSTER_NAME, "call .clusterName(name)");
        COMPUTED_VARIABLES.put(DATA_CENTER, "call .dataCenter(name)");
        COMPUTED_VARIABLES.put(RACK, "call .rack(name)");
        COMPUTED_VARIABLES.put(SNITCH, snitch);
        COMPUTED_VARIABLES.put(NUM_TOKENS, "call .numTokens(n)");
        COMPUTED_VARIABLES.put(LISTEN_ADDRESS, address);
        COMPUTED_VARIABLES.put(MAX_HEAP, "call .heap(size) or .memory(size)");
        COMPUTED_VARIABLES.put(MAX_DIRECT, "it is computed as a quarter of .memory(size)");
        COMPUTED_VARIABLES.put(
                YOUNG,
                "it is derived from .heap(size) and .cpu(cores); 4.1 uses it, and in 5.0 only nodetool needs it");
        COMPUTED_VARIABLES.put(EXTRA_OPTIONS, "call .config(key, value) or .jvmOption(flag)");

        KNOWN.add("CASSANDRA_BROADCAST_ADDRESS");
        KNOWN.add("CASSANDRA_BROADCAST_RPC_ADDRESS");
        KNOWN.add(RPC_ADDRESS);
        KNOWN.add("CASSANDRA_NAME");
        KNOWN.add("CASSANDRA_HOME");
        KNOWN.add("CASSANDRA_CONF");
        KNOWN.add("CASSANDRA_HEAPDUMP_DIR");
        KNOWN.add("CASSANDRA_LOG_DIR");

        String bitnami = "only Bitnami's image reads it; call .secure(). Otherwise call"
                + " .config(\"authenticator\", \"PasswordAuthenticator\"), and"
                + " change the password of the user cassandra with cqlsh";
        FOREIGN.put("CASSANDRA_AUTHENTICATOR", bitnami);
        FOREIGN.put("CASSANDRA_PASSWORD", bitnami);
        FOREIGN.put("CASSANDRA_PASSWORD_SEEDER", bitnami);
        FOREIGN.put("CASSANDRA_USER", bitnami);
        FOREIGN.put("CASSANDRA_HOST", "only Bitnami's image reads it; seeds are computed");
        FOREIGN.put("CASSANDRA_START_RPC", "Cassandra 4.0 removed Thrift; remove the variable");
    }

    /** Loaded when the first custom setting is validated. */
    private static final class Known {
        static final ServerSettings ALL = new ServerSettings("Cassandra", Severity.WARNING, "cassandra");

        private Known() {}
    }

    private CassandraConfig() {}

    /** The settings that Cassandra supports. */
    static ServerSettings known() {
        return Known.ALL;
    }

    /** The fix for setting a computed key or a key nested in it; null if the key is not computed. */
    static @Nullable String fixForComputedKey(String key) {
        int dot = key.indexOf('.');
        return COMPUTED.get(dot < 0 ? key : key.substring(0, dot));
    }

    /** The fix for setting a computed variable; null if the variable is not computed. */
    static @Nullable String fixForComputedVariable(String name) {
        return COMPUTED_VARIABLES.get(name);
    }

    /** The fix for a variable that the image ignores; null if the image reads it. */
    static @Nullable String fixForUnknownVariable(String name) {
        if (!name.startsWith(PREFIX) || KNOWN.contains(name) || COMPUTED_VARIABLES.containsKey(name)) {
            return null;
        }
        String foreign = FOREIGN.get(name);
        return foreign != null ? foreign : suggestion(name);
    }

    private static String suggestion(String name) {
        Set<String> names = new TreeSet<>(KNOWN);
        names.addAll(COMPUTED_VARIABLES.keySet());
        String nearest = Nearest.to(name, names);
        return (nearest.isEmpty() ? "" : "did you mean " + nearest + "? ")
                + "For a setting of cassandra.yaml, call .config(key, value)";
    }

    /** Whether the key fits in a system property name: letters, digits and underscores, separated by dots. */
    static boolean isKey(String key) {
        if (key.isEmpty() || key.startsWith(".") || key.endsWith(".") || key.contains("..")) {
            return false;
        }
        return Names.containsOnly(key, "._");
    }

    /** Parses a duration in days, hours, minutes or seconds; 0 if it is malformed. */
    static long seconds(String text) {
        Matcher matcher = DURATION.matcher(text);
        if (!matcher.matches()) {
            return 0;
        }
        long amount = Long.parseLong(matcher.group(1));
        return switch (matcher.group(2)) {
            case "d" -> amount * 24 * 3600;
            case "h" -> amount * 3600;
            case "m" -> amount * 60;
            default -> amount;
        };
    }

    /** Whether the value survives the start script, which splits options at whitespace and does not handle quotes. */
    static boolean isOneWord(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c <= ' ' || c == '\'' || c == '"' || c == '`' || c == '\\') {
                return false;
            }
        }
        return !text.isEmpty();
    }
}
