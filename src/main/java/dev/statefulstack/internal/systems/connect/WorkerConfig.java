package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.text.values.JavaProperties;
import dev.statefulstack.plan.Env;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The file {@code worker.properties}. It refers to credentials by their variables, as connectors do. */
public final class WorkerConfig {
    static final String PLUGINS = "/opt/statefulstack/plugins";
    static final String STORES = "/var/run/keystores";

    /** Matches the settings that {@code config} cannot set. */
    public static final String FIXED =
            "((producer|consumer|admin)\\.)?(bootstrap\\.servers|security\\.protocol|sasl\\.(mechanism|jaas\\.config)|ssl\\.(key|trust)store\\..*)"
                    + "|group\\.id|\\w+\\.storage\\.topic|(admin\\.)?listeners.*|rest\\.advertised\\..*|plugin\\.path|config\\.providers\\.env\\..*";

    private WorkerConfig() {}

    static String text(Settings settings) {
        Map<String, String> all = rest(settings);
        client(ConnectOptions.kafka(settings).getFirst().connection())
                .forEach((key, value) -> List.of("", "producer.", "consumer.", "admin.")
                        .forEach(prefix -> all.put(prefix + key, value)));
        all.put("group.id", settings.name());
        for (String topic : List.of("config", "offset", "status")) {
            // Mirrors exclude these names, which no application's topic has.
            all.put(topic + ".storage.topic", settings.name() + ".connect-" + topic + (topic.endsWith("s") ? "" : "s"));
            all.put(topic + ".storage.replication.factor", "-1");
        }
        for (String part : List.of("key", "value")) {
            all.put(part + ".converter", "org.apache.kafka.connect.json.JsonConverter");
            all.put(part + ".converter.schemas.enable", "false");
        }
        // A slot advances, and its new copies become usable, only when offsets are flushed.
        all.put("offset.flush.interval.ms", "10000");
        // The tasks of a worker that has left wait so long for its return.
        all.put("scheduled.rebalance.max.delay.ms", "60000");
        if (!ConnectOptions.plugins(settings).isEmpty()) {
            all.put("plugin.path", PLUGINS);
        }
        // Only older plugins need the slow scan of all classes.
        if (settings.options().setting(ConnectOptions.PLUGIN) == null) {
            all.put("plugin.discovery", "service_load");
        }
        all.putAll(settings.options().sorted(ConnectOptions.CONFIG));
        all.merge(
                "config.providers",
                "env",
                (own, env) -> List.of(own.split("\\s*,\\s*", -1)).contains(env) ? own : own + "," + env);
        all.put("config.providers.env.class", "org.apache.kafka.common.config.provider.EnvVarConfigProvider");
        StringBuilder text = new StringBuilder();
        all.forEach((key, value) -> text.append(key)
                .append('=')
                .append(JavaProperties.escape(value))
                .append('\n'));
        return text.toString();
    }

    private static Map<String, String> rest(Settings settings) {
        ConnectSecurityMode mode = ConnectSecurityMode.of(settings);
        Map<String, String> all = new TreeMap<>();
        all.put(
                "listeners",
                mode.ports().stream()
                        .map(port -> port.name() + "://:" + port.number())
                        .collect(Collectors.joining(",")));
        all.put(
                "rest.advertised.host.name",
                reference(Env.POD_NAME) + "." + settings.dns().service(Identity.headless(settings.name())));
        all.put("rest.advertised.listener", mode.advertised().name());
        all.put("rest.advertised.port", Integer.toString(mode.advertised().number()));
        if (mode.acceptsHttps()) {
            String ssl = "listeners.https.ssl.";
            all.put(ssl + "client.auth", "required");
            for (String store : List.of("key", "trust")) {
                all.put(ssl + store + "store.type", "PKCS12");
                all.put(ssl + store + "store.location", STORES + "/" + store + ".p12");
                all.put(ssl + store + "store.password", reference("KEYSTORE_PASSWORD"));
            }
        }
        return all;
    }

    /** Returns the settings of a Kafka client. */
    static Map<String, String> client(Connection kafka) {
        Map<String, String> all = new TreeMap<>();
        all.put("bootstrap.servers", kafka.reference(Connection.ADDRESS));
        all.put("security.protocol", kafka.reference(Connection.PROTOCOL));
        if (kafka.has(Connection.PASSWORD)) {
            all.put("sasl.mechanism", kafka.reference("SASL_MECHANISM"));
            all.put("sasl.jaas.config", reference(kafka, "SASL_JAAS_CONFIG"));
        }
        if (kafka.has(Connection.CA_FILE)) {
            all.put("ssl.truststore.type", "PEM");
            all.put("ssl.truststore.location", kafka.reference(Connection.CA_FILE));
        }
        if (kafka.has(Connection.CERTIFICATE_FILE)) {
            all.put("ssl.keystore.type", "PEM");
            all.put("ssl.keystore.location", kafka.reference(Connection.CERTIFICATE_FILE));
        }
        return all;
    }

    static String reference(Connection server, String suffix) {
        return reference(server.variable(suffix));
    }

    public static String reference(String variable) {
        return "${env:" + variable + "}";
    }
}
