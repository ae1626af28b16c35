package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.GeneratedSettings.flat;
import static dev.statefulstack.nodes.GeneratedSettings.pairs;
import static dev.statefulstack.nodes.GeneratedSettings.renamed;

import dev.statefulstack.internal.manifest.EmbeddedJson;
import dev.statefulstack.kube.ControlPlane.Result;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Asks a running server for its settings, in the spelling of its configuration. Each answer is saved in the scenario's folder. A question
 * that fails ends nothing, so that one run shows all mismatches.
 */
final class EffectiveSettings {
    /** Stands for a value that a server has, and does not show. */
    static final String HIDDEN = "(hidden)";

    private final Scenario scenario;
    private final List<String> failures = new ArrayList<>();

    EffectiveSettings(Scenario scenario) {
        this.scenario = scenario;
    }

    List<String> failures() {
        return failures;
    }

    /** Kafka also hides the value of a setting that it does not know, so only a password may be hidden. */
    Map<String, String> kafka() {
        String answer = shell(
                "configs",
                "bash -c 'JAVA_TOOL_OPTIONS=\"-Dstdout.encoding=UTF-8 -Dfile.encoding=UTF-8\""
                        + " kafka-configs.sh --describe --all --entity-type brokers --entity-name 0'");
        Map<String, String> all = pairs(answer, "(?m)^  ([^=\n]+)=(.*?) sensitive=false synonyms=");
        pairs(answer, "(?m)^  ([^=\n]+\\.(?:key|chain|certificates|jaas\\.config))=(null) sensitive=true")
                .keySet()
                .forEach(key -> all.put(key, HIDDEN));
        return all;
    }

    /** A worker has no API for its settings, but logs them after parsing. */
    Map<String, String> connect() {
        String log = ask("log", "kubectl -n production logs connect-0");
        Map<String, String> all = pairs(
                pairs(log, "(DistributedConfig) values:.*\n((?:\t.*\n)++)").getOrDefault("DistributedConfig", ""),
                "(?m)^\t(\\S+) = (.*)");
        all.replaceAll((key, value) -> value.equals("[hidden]")
                ? HIDDEN
                : value.matches("\\[.*]")
                        ? value.substring(1, value.length() - 1).replace(", ", ",")
                        : value.replaceFirst("^class ", ""));
        return all;
    }

    /** {@code pg_settings} lacks the parameters of no extension, so it is asked by name. */
    Map<String, String> postgresql(Collection<String> names) {
        String query = "SELECT name || '=' || current_setting(name, true) FROM unnest('{" + String.join(",", names)
                + "}'::text[]) AS name";
        Map<String, String> all = pairs(shell("parameters", "psql -XAt -c \"" + query + "\""), "(?m)^([^=\n]+)=(.*)");
        all.putAll(renamed(tree(shell("patroni", "patronictl show-config")), key -> "patroni." + key));
        return all;
    }

    Map<String, String> rabbitmq(Collection<String> names) {
        String questions = names.stream()
                .map(name -> "{\"" + name + "\", fun() -> " + rabbitmqExpression(name) + " end}")
                .collect(Collectors.joining(",\n"));
        scenario.file("settings.erl", """
                Env = fun(App, Key) -> element(2, application:get_env(App, Key)) end,
                In = fun(App, Key, Inner) -> proplists:get_value(Inner, Env(App, Key)) end,
                Port = fun(Protocol) ->
                    hd([element(6, L) || L <- rabbit_networking:node_listeners(node()), element(3, L) == Protocol] ++ [none])
                end,
                Text = fun(Ask) ->
                    try Ask() of
                        Number when is_integer(Number) -> integer_to_list(Number);
                        Value -> io_lib:format("~ts", [Value])
                    catch _:Reason -> io_lib:format("~w", [Reason]) end
                end,
                io:format("~ts", [[[Name, $=, Text(Ask), $\\n] || {Name, Ask} <- [
                """ + questions + "]]]).");
        return pairs(shell("settings", "rabbitmqctl eval \"$(cat settings.erl)\""), "(?m)^([^=\n]+)=(.*)");
    }

    /** Asks the component that uses the setting where it can, because the application's environment also has settings that nothing reads. */
    private static String rabbitmqExpression(String name) {
        String last = name.substring(name.lastIndexOf('.') + 1);
        return switch (name.replaceFirst("\\.(\\d+|(cacert|cert|key)file)$", ".*")) {
            case "cluster_name" -> "rabbit_nodes:cluster_name()";
            case "motd_file" -> "rabbit:motd_file()";
            case "cluster_formation.peer_discovery_backend" ->
                "string:prefix(atom_to_list(rabbit_peer_discovery:backend()), \"rabbit_peer_discovery_\")";
            case "cluster_formation.discovery_retry_limit" -> "In(rabbit, cluster_formation, discovery_retry_limit)";
            case "cluster_formation.target_cluster_size_hint" -> "rabbit_nodes:target_cluster_size_hint()";
            case "cluster_formation.classic_config.nodes.*" ->
                "lists:nth(" + last + ", lists:sort(element(1, Env(rabbit, cluster_nodes))))";
            case "metadata_store.khepri.default_timeout" -> "khepri_app:get_default_timeout()";
            case "default_queue_type" -> "rabbit_queue_type:default_alias()";
            case "total_memory_available_override_value" -> "vm_memory_monitor:get_total_memory()";
            case "disk_free_limit.absolute" -> "rabbit_disk_monitor:get_disk_free_limit()";
            case "quorum_queue.wal_max_size_bytes", "raft.wal_max_size_bytes" ->
                "maps:get(wal_max_size_bytes, ra_system:fetch(quorum_queues))";
            case "connection_max", "anonymous_login_user" -> "Env(rabbit, " + name + ")";
            case "auth_mechanisms.*" -> "lists:nth(" + last + ", Env(rabbit, auth_mechanisms))";
            case "listeners.tcp" -> "Port(amqp)";
            case "listeners.ssl.default" -> "Port('amqp/ssl')";
            case "management.ssl.port" -> "Port(https)";
            case "ssl_options.*" -> "In(rabbit, ssl_options, " + last + ")";
            case "management.ssl.*" -> "In(rabbitmq_management, ssl_config, " + last + ")";
            default -> "'the test has no expression for this setting'";
        };
    }

    /** Asks by name, because all settings would include the password. */
    Map<String, String> valkey(Collection<String> names) {
        Map<String, String> all = pairs(
                shell("config", "valkey-cli --raw config get " + String.join(" ", names)) + "\n\n", "(.+)\n(.*)\n");
        // The stack sets only this class of clients.
        all.computeIfPresent(
                "client-output-buffer-limit",
                (key, limits) -> limits.replaceFirst(".*(?:slave|replica)((?: \\d+){3}).*", "replica$1"));
        return all;
    }

    /** Some nested settings have underscores for dots in the table, and a class may be the value or its {@code class_name}. */
    Map<String, String> cassandra(Collection<String> names) {
        String answer = shell(
                "settings",
                "cqlsh --connect-timeout=60 --request-timeout=60 -e 'PAGING OFF; SELECT name, value FROM system_views.settings'");
        Map<String, String> table =
                renamed(pairs(answer, "(?m)^ *(\\S+) \\| +(.*?) *$"), name -> name.replace('.', '_'));
        Map<String, String> all = new TreeMap<>();
        for (String name : names) {
            String row = name.replace('.', '_');
            String value = table.getOrDefault(row + "_class_name", table.get(row));
            if (value != null) {
                all.put(name, value);
            }
        }
        return all;
    }

    /** A node does not start with a setting that no module has registered. */
    Map<String, String> elasticsearch() {
        return renamed(
                tree(shell("settings", "es '/_nodes/_local/settings?flat_settings=true'")),
                key -> key.replaceFirst("^nodes\\.[^.]+\\.settings\\.", ""));
    }

    /** The server turns the settings that its parser does not know into system properties. */
    Map<String, String> zookeeper() {
        String exec = "kubectl -n production exec db-0 -- ";
        Map<String, String> all = renamed(
                tree(ask("properties", exec + "curl -sS http://127.0.0.1:8080/commands/system_properties")),
                key -> key.replaceFirst("^zookeeper\\.", ""));
        all.putAll(pairs(
                ask("conf", exec + "bash -c 'exec 3<>/dev/tcp/127.0.0.1/2181 && printf conf >&3 && cat <&3'"),
                "(?m)^(\\w+)=(.*?)(?:/version-2)?$"));
        all.putAll(pairs(ask("log", "kubectl -n production logs db-0"), "(autopurge\\.\\w+) set to (\\d+)"));
        return all;
    }

    /** etcd has no API for its flags, but logs what it starts with. */
    Map<String, String> etcd() {
        Map<String, String> all = new TreeMap<>();
        for (String line : ask("log", "kubectl -n production logs db-0").lines().toList()) {
            if (line.contains("\"msg\":\"starting an etcd server\"")) {
                all.putAll(tree(line));
            } else if (line.matches(".*\"msg\":\"starting with (peer|client) TLS\".*")) {
                String prefix = line.contains("with peer TLS") ? "peer-" : "";
                all.putAll(renamed(
                        pairs(tree(line).getOrDefault("tls-info", ""), "([\\w-]+) = ([^,]*)"),
                        key -> prefix + key + (key.endsWith("auth") ? "" : "-file")));
            }
        }
        all.computeIfPresent("auto-compaction-retention", (key, time) -> time.replace("h0m0s", "h"));
        return all;
    }

    private static Map<String, String> tree(String text) {
        return flat(EmbeddedJson.object("answer", text));
    }

    private String shell(String name, String command) {
        return ask(name, NamespaceAdmin.MAIN + "shell db -n production --timeout=180s -- " + command + " </dev/null");
    }

    private String ask(String name, String command) {
        Result result = scenario.run(command);
        scenario.file("answer-" + name + ".txt", result.out());
        scenario.file("answer-" + name + ".err", result.err());
        if (result.exitCode() != 0) {
            failures.add("the question '" + name + "' exited with code " + result.exitCode() + ": " + result.err());
        }
        return result.out();
    }
}
