package dev.statefulstack.lint;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.yaml.YamlDocument;
import dev.statefulstack.internal.text.yaml.YamlReader;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names every setting in a stack's manifests, and removes one at a time: objects, fields, variables, flags, mounts, and the keys
 * of configuration files. Scripts are not taken apart.
 */
final class StackSettings {
    private static final Pattern JSON_KEY = Pattern.compile("\\s*\"([^\"]+)\": (?!null)[^{\\[]*");

    /** The maps whose fields are settings of their own. */
    private static final Set<String> NESTED = Set.of(
            "securityContext", "startupProbe", "readinessProbe", "livenessProbe", "lifecycle", "resources", "limits");

    private final List<MapNode> documents;

    StackSettings(String yaml) {
        documents = YamlReader.read("stack.yaml", yaml).documents().stream()
                .map(YamlDocument::root)
                .map(Objects::requireNonNull)
                .toList();
    }

    Set<String> names() {
        Set<String> names = new TreeSet<>();
        new Filter(name -> {
                    names.add(name);
                    return true;
                })
                .objects(documents);
        return names;
    }

    /** Returns the manifests without the setting, in whichever objects have it. */
    String without(String setting) {
        return YamlWriter.write(new Filter(name -> !name.equals(setting)).objects(documents));
    }

    private record Filter(Predicate<String> keeps) {
        List<MapNode> objects(List<MapNode> documents) {
            List<MapNode> kept = new ArrayList<>();
            for (MapNode root : documents) {
                String kind = Nodes.text(root, "kind");
                String name = Nodes.text(root, "spec", "clusterIP").equals("None") ? "HeadlessService" : kind;
                if (keeps.test(name)) {
                    kept.add(map(root, (key, value) -> switch (key) {
                        case "metadata" ->
                            map(
                                    (MapNode) value,
                                    (field, inner) ->
                                            field.equals("annotations") ? fields("annotation:", inner) : inner);
                        case "spec" -> fields(name + ".", value);
                        case "data" -> map((MapNode) value, this::file);
                        default -> value;
                    }));
                }
            }
            return kept;
        }

        private Node fields(String prefix, Node node) {
            List<MapNode.Entry> kept = new ArrayList<>();
            for (MapNode.Entry entry : ((MapNode) node).entries()) {
                String key = entry.key().text();
                if (keeps.test(prefix + key)) {
                    kept.add(new MapNode.Entry(key, field(prefix, key, entry.value())));
                }
            }
            return new MapNode(kept);
        }

        private Node field(String prefix, String key, Node value) {
            return switch (key) {
                case "template" ->
                    map((MapNode) value, (part, inner) -> part.equals("spec") ? fields("pod.", inner) : inner);
                case "containers" ->
                    new ListNode(Nodes.items(value).stream()
                            .map(one -> fields("", one))
                            .toList());
                case "initContainers" -> named("init:", value);
                case "volumeMounts" -> named("mount:", value);
                case "env" ->
                    new ListNode(Nodes.maps(named("env:", value)).stream()
                            .map(variable -> (Node) map(variable, (part, inner) -> flags(inner)))
                            .toList());
                case "args" ->
                    new ListNode(Nodes.items(value).stream()
                            .filter(word -> keepsFlag(Nodes.text(word)))
                            .toList());
                default -> NESTED.contains(key) ? fields(prefix + key + ".", value) : value;
            };
        }

        private Node named(String prefix, Node list) {
            return new ListNode(Nodes.items(list).stream()
                    .filter(item -> keeps.test(prefix + Nodes.text(item, "name")))
                    .toList());
        }

        private Node flags(Node value) {
            if (!Nodes.text(value).startsWith("-")) {
                return value;
            }
            StringJoiner kept = new StringJoiner(" ");
            for (String word : Nodes.text(value).split(" ", -1)) {
                if (keepsFlag(word)) {
                    kept.add(word);
                }
            }
            return ScalarNode.string(kept.toString());
        }

        private boolean keepsFlag(String word) {
            return !word.startsWith("-") || keeps.test(word.replaceAll("=.*|\\d+m$|(?<=^-Xlog):.*", ""));
        }

        private Node file(String name, Node content) {
            StringJoiner kept = new StringJoiner("\n");
            for (String line : Nodes.text(content).split("\n", -1)) {
                Matcher json = JSON_KEY.matcher(line);
                String key = name.endsWith(".conf")
                        ? line.replaceAll("(\\.\\d+)? .*", "")
                        : name.endsWith(".json") && json.matches() ? json.group(1) : "";
                if (key.isEmpty() || keeps.test("config:" + key)) {
                    kept.add(line);
                }
            }
            return ScalarNode.string(kept.toString());
        }

        private static MapNode map(MapNode node, BiFunction<String, Node, Node> change) {
            return new MapNode(node.entries().stream()
                    .map(entry -> new MapNode.Entry(
                            entry.key(), change.apply(entry.key().text(), entry.value())))
                    .toList());
        }
    }
}
