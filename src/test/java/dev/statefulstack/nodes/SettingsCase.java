package dev.statefulstack.nodes;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A stack with one member and with values that are special to some parser, and what its server should report.
 *
 * @param expected the generated settings, and the user's values as the server should get them
 * @param unreported a regular expression for the settings that the server has no way to show
 * @param reader gets the expected settings, for servers that are asked by name
 */
record SettingsCase(
        String yaml,
        Map<String, String> expected,
        String unreported,
        BiFunction<EffectiveSettings, Map<String, String>, Map<String, String>> reader) {

    /** It is also a plain scalar of YAML, and has no comma, which would make it a list. */
    private static final String VALUE = "a\\w\\\\ $$b$c#d \"e\" 'f' grün日本";

    /** Kafka and Connect parse it, and use it only with Kerberos. */
    private static final String KAFKA_KEY = "sasl.kerberos.service.name";

    private static final Pattern SIZE = Pattern.compile("(\\d+)([kMG])i?B");

    static SettingsCase of(TestedSystem system, String namespace) {
        Function<ServerBase<?>, String> secure =
                stack -> Environment.only(small(stack, namespace)).secure().yaml();
        return switch (system) {
            case KAFKA ->
                of(
                        secure.apply(StatefulStack.kafka("db").memory("1Gi").config(KAFKA_KEY, VALUE)),
                        GeneratedSettings::kafka,
                        Map.of(KAFKA_KEY, VALUE),
                        // Without the provider, a broker cannot read its certificates. Without super users, the Job is
                        // denied.
                        "config\\.providers\\.dir\\.class|super\\.users",
                        (server, expected) -> server.kafka());
            case POSTGRESQL ->
                of(
                        secure.apply(StatefulStack.postgresql("db")
                                .memory("512Mi")
                                .config("max_connections", "50")
                                .config("event_source", VALUE)
                                .config("app.note", VALUE)),
                        GeneratedSettings::postgresql,
                        Map.of("event_source", VALUE, "app.note", VALUE),
                        "",
                        (server, expected) -> server.postgresql(expected.keySet()));
            case RABBITMQ -> {
                // No value can have both a # and a single quote, and the cluster's name must be ASCII.
                Map<String, String> own =
                        Map.of("cluster_name", "a\\w $$b$c #d \"e\"", "motd_file", "/" + VALUE.replace("#", ""));
                var stack = StatefulStack.rabbitmq("db").memory("1Gi");
                for (Map.Entry<String, String> line : new TreeMap<>(own).entrySet()) {
                    stack = stack.config(line.getKey(), line.getValue());
                }
                yield of(
                        secure.apply(stack),
                        GeneratedSettings::rabbitmq,
                        own,
                        "",
                        (server, expected) -> server.rabbitmq(expected.keySet()));
            }
            case VALKEY -> {
                String word = VALUE.replaceAll("[ \"']", "");
                yield of(
                        secure.apply(StatefulStack.valkey("db")
                                .config("availability-zone", word)
                                .config("syslog-ident", '"' + VALUE.replaceAll("[\\\\\"]", "\\\\$0") + '"')),
                        GeneratedSettings::valkey,
                        Map.of("availability-zone", word, "syslog-ident", VALUE),
                        "",
                        (server, expected) -> server.valkey(expected.keySet()));
            }
            case CASSANDRA -> {
                // The other characters are an error.
                String word = "a$$b$c#d*";
                String key = "audit_logging_options.included_users";
                yield of(
                        secure.apply(StatefulStack.cassandra("db").memory("2Gi").config(key, word)),
                        GeneratedSettings::cassandra,
                        Map.of(key, word),
                        // The table shows a map of objects as one string.
                        "auto_repair\\.repair_type_overrides\\..*",
                        (server, expected) -> server.cassandra(expected.keySet()));
            }
            case ELASTICSEARCH -> {
                String ascii = VALUE.replaceAll("\\P{ASCII}", "x");
                yield of(
                        secure.apply(StatefulStack.elasticsearch("db")
                                .memory("2Gi")
                                .config("node.attr.ascii", ascii)
                                .config("node.attr.plain", VALUE)
                                .config("node.attr.quoted", "'" + VALUE.replace("'", "''") + " #: g'")),
                        GeneratedSettings::elasticsearch,
                        Map.of("node.attr.ascii", ascii, "node.attr.plain", VALUE, "node.attr.quoted", VALUE + " #: g"),
                        // The API filters them out.
                        "xpack\\.security\\..*ssl\\..*",
                        (server, expected) -> server.elasticsearch());
            }
            case ZOOKEEPER ->
                of(
                        // Only the AdminServer shows system properties, and a secure stack refuses it.
                        small(
                                        StatefulStack.zookeeper("db")
                                                .memory("1Gi")
                                                .config("admin.enableServer", "true")
                                                .config("4lw.commands.whitelist", "srvr,ruok,mntr,conf")
                                                .config("kinit", VALUE),
                                        namespace)
                                .yaml(),
                        GeneratedSettings::zookeeper,
                        Map.of("kinit", VALUE),
                        // The parser keeps them in fields that no command shows.
                        "quorumListenOnAllIPs|connectToLearnerMasterLimit|standaloneEnabled",
                        (server, expected) -> server.zookeeper());
            case ETCD ->
                of(
                        // It restricts only requests without TLS.
                        secure.apply(StatefulStack.etcd("db").config("host-whitelist", VALUE)),
                        GeneratedSettings::etcd,
                        Map.of("host-whitelist", VALUE),
                        "peer-skip-client-san-verification",
                        (server, expected) -> server.etcd());
        };
    }

    static SettingsCase connect() {
        var kafka = StatefulStack.kafka("db")
                .namespace(Namespace.NAME)
                .replicas(1)
                .memory("1Gi")
                .cpu("100m");
        var connect = StatefulStack.kafkaConnect("connect")
                .namespace(Namespace.NAME)
                .replicas(1)
                .cpu("100m")
                .uses(kafka)
                .config(KAFKA_KEY, VALUE);
        String yaml = Environment.only(kafka, connect).secure().yaml();
        Map<String, String> expected = new GeneratedSettings(yaml, "connect").connect();
        expected.put(KAFKA_KEY, VALUE);
        return new SettingsCase(
                yaml,
                expected,
                // A worker passes them on to its clients, converters, providers and web server.
                "(producer|consumer|admin|(key|value)\\.converter|config\\.providers|listeners\\.https)\\..*",
                (server, all) -> server.connect());
    }

    private static ServerBase<?> small(ServerBase<?> stack, String namespace) {
        return stack.namespace(namespace).replicas(1).cpu("100m");
    }

    private static SettingsCase of(
            String yaml,
            Function<GeneratedSettings, Map<String, String>> generated,
            Map<String, String> own,
            String unreported,
            BiFunction<EffectiveSettings, Map<String, String>, Map<String, String>> reader) {
        Map<String, String> expected = generated.apply(new GeneratedSettings(yaml, "db"));
        expected.putAll(own);
        return new SettingsCase(yaml, expected, unreported, reader);
    }

    /** Returns one line for each setting that the server lacks, or has with another value. */
    List<String> mismatches(Map<String, String> effective) {
        List<String> all = new ArrayList<>();
        expected.forEach((key, value) -> {
            String actual = effective.get(key);
            if (actual == null ? !key.matches(unreported) : !isSame(value, actual)) {
                all.add(key + ": expected <" + value + ">, but the server has "
                        + (actual == null ? "none" : "<" + actual + ">"));
            }
        });
        return all;
    }

    /** The value of a reference is known only in the pod, so it must only have been replaced. */
    private static boolean isSame(String expected, String actual) {
        if (expected.matches(".*\\$(\\([\\w.]+\\)|\\{(env|dir):).*")) {
            return !actual.isEmpty() && !actual.contains("$(") && !actual.contains("${");
        }
        return actual.equals(EffectiveSettings.HIDDEN)
                || actual.equals("<REDACTED>")
                || inBytes(expected).equals(inBytes(actual));
    }

    private static String inBytes(String value) {
        Matcher size = SIZE.matcher(value);
        return size.matches()
                ? Long.toString(Long.parseLong(size.group(1)) << (10 * (1 + "kMG".indexOf(size.group(2)))))
                : value;
    }
}
