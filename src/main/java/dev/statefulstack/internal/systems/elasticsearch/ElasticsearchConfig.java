package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.lint.settings.ServerSettings;
import dev.statefulstack.internal.manifest.EmbeddedJson;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.JavaProperties;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Version;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The settings of {@code elasticsearch.yml}: how they map to environment variables, which are computed, and which values are
 * valid. The image treats a variable with a dot in its name as a setting, and the server parses {@code name: value} as YAML.
 * Source: elastic/elasticsearch common/cli/EnvironmentAwareCommand.java; InternalSettingsPreparer.loadOverrides.
 */
public final class ElasticsearchConfig {
    /** The prefix of the alternative variable names, for shells that do not allow dots. */
    private static final String UNDERSCORED = "ES_SETTING_";

    private static final String MEMORY_LOCK = "bootstrap.memory_lock";

    /** The secure setting in which the image stores {@code ELASTIC_PASSWORD}. */
    public static final String BOOTSTRAP_PASSWORD = "bootstrap.password";

    /** Keys that a stack computes, with the fix to suggest. */
    private static final Map<String, String> COMPUTED = new TreeMap<>();

    /** Prefixes of keys that a stack computes. */
    private static final Map<String, String> COMPUTED_PREFIXES = new TreeMap<>();

    /** Computed variables that are not settings. */
    private static final Map<String, String> COMPUTED_VARIABLES = new TreeMap<>();

    static {
        String address = "it is derived from the pod's IP address";
        String port =
                "every pod has its own IP address, so ports cannot collide; to expose another port, add a custom Service";
        String security = "call .secure(), .tls(secret) or .insecure()";
        COMPUTED.put("cluster.name", "call .clusterName(name)");
        COMPUTED.put("cluster.initial_master_nodes", "call .initialReplicas(n) or .bootstrapped()");
        COMPUTED.put("discovery.seed_hosts", "it is the headless Service of the masters; call .dedicatedMasters(n)");
        COMPUTED.put("discovery.seed_providers", "seeds are found through DNS");
        COMPUTED.put("discovery.type", "it is derived from .replicas(n); .replicas(1) gives a single node");
        COMPUTED.put("node.name", "it is the pod's name");
        COMPUTED.put("node.roles", "call .dedicatedMasters(n) and .dataRoles(names)");
        COMPUTED.put("node.store.allow_mmap", "call .withoutMemoryMap()");
        COMPUTED.put("network.host", address);
        COMPUTED.put("network.bind_host", address);
        COMPUTED.put("network.publish_host", address);
        COMPUTED.put("http.port", port);
        COMPUTED.put("transport.port", port);
        COMPUTED.put("readiness.port", port);
        COMPUTED.put("path.data", "data is on the volume; call .storage(size)");
        COMPUTED.put("path.logs", "logs are written to an emptyDir of the pod");
        COMPUTED.put("xpack.security.enabled", security);
        COMPUTED_PREFIXES.put("xpack.security.transport.ssl.", security);
        COMPUTED_PREFIXES.put("xpack.security.http.ssl.", security);

        COMPUTED_VARIABLES.put("ES_JAVA_OPTS", "call .heap(size), .memory(size) or .jvmOption(option)");
        COMPUTED_VARIABLES.put(
                "ES_PATH_CONF", "the certificates and the keystore are mounted in the default directory");
        COMPUTED_VARIABLES.put("ELASTIC_PASSWORD", "call .adminPassword(secret, key)");
        COMPUTED_VARIABLES.put("POD_IP", address);
    }

    /** Loaded on the first custom setting. The server does not start with an unknown setting. */
    private static final class Known {
        static final ServerSettings ALL =
                new ServerSettings("Elasticsearch", Severity.ERROR, "elasticsearch", "more-elasticsearch");

        private Known() {}
    }

    private ElasticsearchConfig() {}

    /** The settings that the server accepts. */
    public static ServerSettings known() {
        return Known.ALL;
    }

    /** The fix to suggest for a computed key; null if the key is not computed. */
    public static @Nullable String insteadOf(String key) {
        for (Map.Entry<String, String> prefix : COMPUTED_PREFIXES.entrySet()) {
            if (key.startsWith(prefix.getKey())) {
                return prefix.getValue();
            }
        }
        return COMPUTED.get(key);
    }

    /** The fix to suggest for a computed environment variable; null if it is not computed. */
    public static @Nullable String insteadOfVariable(String name) {
        String instead = COMPUTED_VARIABLES.get(name);
        String key = key(name);
        return instead != null || key == null ? instead : insteadOf(key);
    }

    /** The setting that the image derives from a variable; null if it derives none. */
    public static @Nullable String key(String variable) {
        if (variable.startsWith(UNDERSCORED)) {
            // Two underscores mean an underscore, and one means a dot.
            String lower = variable.substring(UNDERSCORED.length()).toLowerCase(Locale.ROOT);
            return lower.replace("__", "\n").replace('_', '.').replace('\n', '_');
        }
        return isExpressible(variable) ? variable : null;
    }

    /** Whether the image treats a variable of this name as a setting: {@code [-a-z0-9_]+(\.[-a-z0-9_]+)+}. */
    public static boolean isExpressible(String key) {
        boolean dot = false;
        int part = 0;
        for (int i = 0; i < key.length(); i++) {
            char c = key.charAt(i);
            if (c == '.' && part > 0) {
                dot = true;
                part = 0;
            } else if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_' || c == '-') {
                part++;
            } else {
                return false;
            }
        }
        return dot && part > 0;
    }

    /** Whether the keystore accepts the name, and its tool does not mistake it for an option. */
    public static boolean isKeystoreName(String name) {
        return Names.isDataKey(name) && name.charAt(0) != '-' && name.charAt(0) != '.';
    }

    /** Whether it is a setting of Zen discovery, which ended with version 7. */
    static boolean isZen(String key) {
        return key.startsWith("discovery.zen.") || key.endsWith("minimum_master_nodes");
    }

    /** Whether it is an index setting, as opposed to a node setting. */
    static boolean isIndexSetting(String key) {
        return key.startsWith("index.");
    }

    static boolean locksMemory(String key, String value) {
        return key.equals(MEMORY_LOCK) && !value.equals("false");
    }

    /** Whether YAML parses it as null. */
    public static boolean isYamlNull(String value) {
        return switch (value.strip()) {
            case "", "~", "null", "Null", "NULL" -> true;
            default -> false;
        };
    }

    /**
     * What is wrong with the type of a value, which the server parses as YAML; null if the server may accept it.
     *
     * @param value null if it comes from {@code valueFrom}
     */
    public static @Nullable Violation type(
            String key, String written, @Nullable String value, @Nullable Version version) {
        if (value == null
                || isYamlNull(value)
                || misreading(value) != null
                || value.strip().matches("[\\[{].*")) {
            return null;
        }
        return known().value(key, written, value.strip().replaceFirst("^(['\"])(.*)\\1$", "$2"), version);
    }

    /** Why YAML would not parse the value as the intended string or list; null if it would. */
    public static @Nullable String misreading(String value) {
        if (value.indexOf('\n') >= 0 || value.indexOf('\r') >= 0) {
            return "it has more than one line, and the second line would be another setting";
        }
        String text = value.strip();
        char first = text.isEmpty() ? ' ' : text.charAt(0);
        char last = text.isEmpty() ? ' ' : text.charAt(text.length() - 1);
        if (first == '\'' || first == '"') {
            return text.length() > 1 && last == first ? syntaxError(text) : "a quote is not closed";
        }
        if (first == '[' || first == '{') {
            return last == (first == '[' ? ']' : '}') ? syntaxError(text) : "a bracket is not closed";
        }
        if ("*&!|>%@`#,]}".indexOf(first) >= 0 || text.startsWith("- ") || text.startsWith("? ")) {
            return "a leading '" + first + "' has a special meaning in YAML";
        }
        if (text.contains(": ") || text.contains(":\t") || last == ':') {
            return "a colon makes it a map";
        }
        if (text.contains(" #") || text.contains("\t#")) {
            return "everything after ' #' is a comment";
        }
        return isAscii(text) ? null : syntaxError(text);
    }

    private static @Nullable String syntaxError(String value) {
        return parse(value) == null ? "it is not valid YAML" : null;
    }

    /** Encodes a value for its variable. The JVM decodes variables by the image's locale, so other characters than ASCII become escapes. */
    static String encode(String value) {
        Node parsed = isAscii(value) ? null : parse(value);
        return EnvReferences.escape(parsed == null ? value : JavaProperties.toAscii(EmbeddedJson.line(parsed)));
    }

    private static @Nullable Node parse(String value) {
        return Nodes.find(EmbeddedJson.object("setting", "value: " + value), "value");
    }

    private static boolean isAscii(String value) {
        return value.matches("\\p{ASCII}*");
    }
}
