package dev.statefulstack.internal.systems.rabbitmq;

import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.yaml.ParsedFile;
import dev.statefulstack.internal.text.yaml.YamlReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The definitions files in the ConfigMaps of a StatefulSet. Source of the fields and their defaults: rabbitmq/rabbitmq-server
 * rabbit_definitions.erl.
 *
 * @param source the ConfigMap with the first file
 */
public record Definitions(Document source, List<MapNode> files) {
    /** The lists of a definitions file. */
    public enum Kind {
        VHOSTS("virtual host"),
        QUEUES("queue"),
        EXCHANGES("exchange"),
        BINDINGS("binding"),
        POLICIES("policy"),
        PARAMETERS("parameter"),
        GLOBAL_PARAMETERS("global parameter"),
        USERS("user"),
        PERMISSIONS("permission"),
        TOPIC_PERMISSIONS("topic permission");

        private final String noun;

        Kind(String noun) {
            this.noun = noun;
        }

        public String noun() {
            return noun;
        }

        /** Whether deleting one can lose messages. */
        public boolean holdsData() {
            return this == VHOSTS || this == QUEUES || this == EXCHANGES;
        }

        private String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** One entry of a list. */
    public record Item(Kind kind, MapNode fields) {
        public String name() {
            return field("name");
        }

        private String field(String key) {
            return Nodes.text(fields, key);
        }

        /** A binding has no name, so one with another routing key or other arguments is a second binding. */
        private String id() {
            return kind == Kind.BINDINGS ? this + " " + arguments() : toString();
        }

        /** The differences that an import does not apply to the existing item. */
        public List<String> fixedChangesSince(Item old) {
            Map<String, String> was = old.fixed();
            Map<String, String> is = fixed();
            Set<String> keys = new TreeSet<>(was.keySet());
            keys.addAll(is.keySet());
            keys.removeIf(key -> was.getOrDefault(key, "").equals(is.getOrDefault(key, "")));
            return keys.stream()
                    .map(key -> key + " " + was.getOrDefault(key, "unset") + " -> " + is.getOrDefault(key, "unset"))
                    .toList();
        }

        private Map<String, String> fixed() {
            if (kind != Kind.QUEUES && kind != Kind.EXCHANGES) {
                return new TreeMap<>();
            }
            Map<String, String> values = arguments();
            values.put("durable", String.valueOf(!field("durable").equals("false")));
            for (String flag : List.of("auto_delete", "internal")) {
                values.put(flag, String.valueOf(field(flag).equals("true")));
            }
            if (!field("type").isEmpty()) {
                // An export has a queue's type in both places.
                values.putIfAbsent(kind == Kind.QUEUES ? "x-queue-type" : "type", field("type"));
            }
            return values;
        }

        private Map<String, String> arguments() {
            return entries(fields.get("arguments"));
        }

        /** The arguments of rabbitmqctl that delete it; empty if it has no such command. */
        public List<String> deletion() {
            String host = field("vhost");
            return switch (kind) {
                case VHOSTS -> List.of("delete_vhost", name());
                case QUEUES -> List.of("delete_queue", "-p", host, name());
                case EXCHANGES, BINDINGS -> List.of();
                case POLICIES -> List.of("clear_policy", "-p", host, name());
                case PARAMETERS ->
                    field("component").equals("operator_policy")
                            ? List.of("clear_operator_policy", "-p", host, name())
                            : List.of("clear_parameter", "-p", host, field("component"), name());
                case GLOBAL_PARAMETERS -> List.of("clear_global_parameter", name());
                case USERS -> List.of("delete_user", name());
                case PERMISSIONS -> List.of("clear_permissions", "-p", host, field("user"));
                case TOPIC_PERMISSIONS ->
                    List.of("clear_topic_permissions", "-p", host, field("user"), field("exchange"));
            };
        }

        @Override
        public String toString() {
            String which = switch (kind) {
                case BINDINGS ->
                    "from " + field("source") + " to the " + field("destination_type") + " " + field("destination")
                            + " with the key '" + field("routing_key") + "'";
                case PARAMETERS -> name() + " of " + field("component");
                case PERMISSIONS -> "of " + field("user");
                case TOPIC_PERMISSIONS -> "of " + field("user") + " on " + field("exchange");
                default -> name();
            };
            return kind.noun() + " " + which + (field("vhost").isEmpty() ? "" : " in " + field("vhost"));
        }
    }

    /** Returns null if the manifests show no definitions, or one of the files cannot be read. */
    public static @Nullable Definitions of(Workload set, Documents documents) {
        Set<String> mounted = ConfigNames.in(set.template());
        Document source = null;
        List<MapNode> files = new ArrayList<>();
        for (Document document : documents.in(set.namespace())) {
            if (!document.kind().equals("ConfigMap") || !mounted.contains(document.name())) {
                continue;
            }
            for (Map.Entry<String, String> file :
                    Nodes.strings(document.root(), "data").entrySet()) {
                if (file.getKey().endsWith(".json")) {
                    MapNode root = parse(file.getValue());
                    if (root == null) {
                        return null;
                    }
                    files.add(root);
                    source = source == null ? document : source;
                }
            }
        }
        return source == null ? null : new Definitions(source, files);
    }

    /** Returns the names of the virtual hosts in a file; empty if it cannot be read. */
    public static List<String> virtualHosts(String json) {
        return Nodes.maps(parse(json), Kind.VHOSTS.key()).stream()
                .map(host -> Nodes.text(host, "name"))
                .toList();
    }

    private static @Nullable MapNode parse(String json) {
        // JSON may be indented with tabs, and YAML may not. A JSON string has no literal tab.
        ParsedFile parsed = YamlReader.read("definitions.json", json.replace('\t', ' '));
        return !parsed.problems().isEmpty() || parsed.documents().isEmpty()
                ? null
                : parsed.documents().getFirst().root();
    }

    /** Whether the StatefulSet is that of a stack without {@code definitions}. */
    public static boolean areOff(Workload set) {
        return set.document().isGenerated() && !Nodes.contains(set.mainContainer(), RabbitMqOptions.DEFINITIONS_FOLDER);
    }

    public Definitions emptied() {
        return new Definitions(source, List.of());
    }

    /** The items by their identity, without the built-in queues and exchanges, which the import skips. */
    public Map<String, Item> items(Kind kind) {
        Map<String, Item> items = new LinkedHashMap<>();
        for (MapNode file : files) {
            for (MapNode fields : Nodes.maps(file, kind.key())) {
                Item item = new Item(kind, fields);
                if (!((kind == Kind.QUEUES || kind == Kind.EXCHANGES)
                        && item.name().startsWith("amq."))) {
                    items.putIfAbsent(item.id(), item);
                }
            }
        }
        return items;
    }

    private static Map<String, String> entries(@Nullable Node node) {
        Map<String, String> values = new TreeMap<>();
        if (node instanceof MapNode map) {
            map.entries().forEach(entry -> values.put(entry.key().text(), text(entry.value())));
        }
        return values;
    }

    private static String text(Node node) {
        return node instanceof ListNode list
                ? list.items().stream().map(Definitions::text).toList().toString()
                : node instanceof MapNode ? entries(node).toString() : Nodes.text(node);
    }
}
