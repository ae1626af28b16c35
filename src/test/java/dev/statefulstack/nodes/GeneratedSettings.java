package dev.statefulstack.nodes;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.EmbeddedJson;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads a server's settings from the manifests of a stack, so that a test of their effect also covers those that are added later. */
final class GeneratedSettings {
    private final List<Document> documents;
    private final Workload set;

    /** Reads the StatefulSet with this name. */
    GeneratedSettings(String yaml, String name) {
        documents = Snapshot.ofText("manifests.yaml", yaml).documents();
        set = Workload.statefulSetsIn(documents).stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    Map<String, String> kafka() {
        return renamed(
                variables("KAFKA_(?!.*_OPTS$).*"),
                name -> name.substring("KAFKA_".length())
                        .toLowerCase(Locale.ROOT)
                        .replace('_', '.')
                        .replace("...", "-")
                        .replace("..", "_"));
    }

    Map<String, String> connect() {
        return pairs(file("worker.properties").replace("${env:POD_NAME}", set.firstPod()), "(?m)^([^=\n]+)=(.*)");
    }

    /** Includes Patroni's own settings, with the prefix {@code patroni.}. */
    Map<String, String> postgresql() {
        MapNode file = EmbeddedJson.object("stack.json", file("stack.json"));
        Map<String, String> all = flat(Nodes.find(file, "patroni", "postgresql", "parameters"));
        all.putAll(renamed(
                flat(Nodes.find(file, "shared")),
                key -> ("patroni." + key).replace("patroni.postgresql.parameters.", "")));
        return all;
    }

    Map<String, String> rabbitmq() {
        return pairs(file("90-stack.conf"), "(?m)^(\\S+) = (.*)");
    }

    Map<String, String> valkey() {
        return pairs(file("valkey.conf").replace("\"\"", ""), "(?m)^(\\S+) (.*)");
    }

    Map<String, String> cassandra() {
        String appended = set.initContainers().stream()
                .flatMap(container -> Nodes.texts(container.get("command")).stream())
                .filter(script -> script.contains("cassandra.yaml <<"))
                .findFirst()
                .orElseThrow()
                .replaceAll("(?s).*<<'END'\n|\nEND\n.*", "");
        Map<String, String> all = flat(EmbeddedJson.object("cassandra.yaml", appended));
        all.putAll(renamed(
                variables("CASSANDRA_(CLUSTER_NAME|NUM_TOKENS|ENDPOINT_SNITCH|LISTEN_ADDRESS)"),
                name -> name.substring("CASSANDRA_".length()).toLowerCase(Locale.ROOT)));
        all.putAll(pairs(variable("JVM_EXTRA_OPTS"), "-Dcassandra\\.settings\\.([^=]+)=(\\S*)"));
        return all;
    }

    Map<String, String> elasticsearch() {
        return variables("[a-z].*\\..*");
    }

    /** A system property has the name of the setting that the server would turn into it. */
    Map<String, String> zookeeper() {
        Map<String, String> all = pairs(variable("ZOO_CFG_EXTRA"), "([^ =]+)=(\\S*)");
        all.putAll(pairs(variable("SERVER_JVMFLAGS"), "-D(?:zookeeper\\.)?([^=]+)=(\\S*)"));
        all.putAll(renamed(variables("ZOO_(?!CFG_EXTRA|SERVERS).*"), name -> switch (name) {
            case "ZOO_INIT_LIMIT" -> "initLimit";
            case "ZOO_SYNC_LIMIT" -> "syncLimit";
            case "ZOO_DATA_LOG_DIR" -> "dataLogDir";
            case "ZOO_STANDALONE_ENABLED" -> "standaloneEnabled";
            case "ZOO_AUTOPURGE_PURGEINTERVAL" -> "autopurge.purgeInterval";
            case "ZOO_ADMINSERVER_ENABLED" -> "admin.enableServer";
            case "ZOO_4LW_COMMANDS_WHITELIST" -> "4lw.commands.whitelist";
            default -> name;
        }));
        return all;
    }

    Map<String, String> etcd() {
        String words = String.join("\n", Nodes.texts(set.mainContainer().get("command"))) + "\n"
                + String.join("\n", Nodes.texts(set.mainContainer().get("args")));
        return pairs(expand(words), "(?m)^--([^=\n]+)=(.*)");
    }

    private String variable(String name) {
        return variables(name).getOrDefault(name, "");
    }

    /** A variable from a Secret or a field of the pod is a reference to itself. */
    private Map<String, String> variables(String names) {
        Map<String, String> all = new TreeMap<>();
        for (MapNode variable : Nodes.maps(set.mainContainer(), "env")) {
            String name = Nodes.text(variable, "name");
            if (name.matches(names)) {
                all.put(
                        name,
                        variable.get("value") == null ? "$(" + name + ")" : expand(Nodes.text(variable, "value")));
            }
        }
        return all;
    }

    private String expand(String text) {
        return EnvReferences.expand(text, Map.of("POD_NAME", set.firstPod()));
    }

    private String file(String name) {
        return documents.stream()
                .flatMap(document -> Nodes.strings(document.root(), "data").entrySet().stream())
                .filter(file -> file.getKey().endsWith(name))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    /** Returns the two groups of each match. */
    static Map<String, String> pairs(String text, String pattern) {
        Map<String, String> all = new TreeMap<>();
        Pattern.compile(pattern).matcher(text).results().forEach(pair -> all.put(pair.group(1), pair.group(2)));
        return all;
    }

    static Map<String, String> renamed(Map<String, String> settings, UnaryOperator<String> name) {
        Map<String, String> all = new TreeMap<>();
        settings.forEach((key, value) -> all.put(name.apply(key), value));
        return all;
    }

    /** Joins nested keys with dots, and the items of a list with commas. */
    static Map<String, String> flat(@Nullable Node node) {
        Map<String, String> all = new TreeMap<>();
        for (MapNode.Entry entry : node instanceof MapNode map ? map.entries() : List.<MapNode.Entry>of()) {
            String key = entry.key().text();
            switch (entry.value()) {
                case MapNode inner -> all.putAll(renamed(flat(inner), name -> key + "." + name));
                case ListNode list -> all.put(key, String.join(",", Nodes.texts(list)));
                case ScalarNode scalar -> {
                    if (scalar.kind() != ScalarNode.Kind.NULL) {
                        all.put(key, scalar.text());
                    }
                }
            }
        }
        return all;
    }
}
