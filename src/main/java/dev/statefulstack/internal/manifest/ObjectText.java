package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.yaml.ParsedFile;
import dev.statefulstack.internal.text.yaml.YamlDocument;
import dev.statefulstack.internal.text.yaml.YamlProblem;
import dev.statefulstack.internal.text.yaml.YamlReader;
import dev.statefulstack.tree.Position;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The objects of a YAML string that is to be written out again. A {@code Snapshot} skips what it cannot compare; here every
 * document is either an object or an error.
 */
public final class ObjectText {
    /** Why a part of the string cannot be written. */
    public record Mistake(String what, String fix) {}

    private static final String MANIFEST = "pass YAML with apiVersion, kind and metadata.name for each object";

    private final List<MapNode> objects = new ArrayList<>();
    private final List<Mistake> mistakes = new ArrayList<>();
    private final Map<Position, YamlProblem> duplicateKeys = new LinkedHashMap<>();
    private final Map<String, Position> seen = new HashMap<>();

    /** @param name what to call the string in positions */
    public ObjectText(String name, String yaml) {
        ParsedFile text = YamlReader.read(name, yaml.getBytes(StandardCharsets.UTF_8));
        for (YamlProblem problem : text.problems()) {
            if (problem.kind() == YamlProblem.Kind.DUPLICATE_KEY) {
                duplicateKeys.put(problem.position(), problem);
            } else if (!problem.isRead()) {
                mistake(problem.position(), problem.what(), problem.fix());
            }
        }
        for (YamlDocument document : text.documents()) {
            add(document.root(), "put a line with --- between the objects");
        }
        if (objects.isEmpty() && mistakes.isEmpty()) {
            mistakes.add(new Mistake("the string contains no manifest", MANIFEST));
        }
    }

    /** In the order of the string, with the items of Lists in their place. */
    public List<MapNode> objects() {
        return objects;
    }

    public List<Mistake> mistakes() {
        return mistakes;
    }

    /** Duplicate keys that drop a value, but not a whole object. */
    public List<YamlProblem> duplicateKeys() {
        return List.copyOf(duplicateKeys.values());
    }

    /** @param separate how to separate two objects at this place */
    private void add(MapNode root, String separate) {
        String kind = Nodes.text(root, "kind");
        boolean isNamed = !Nodes.text(root, "metadata", "name").isEmpty();
        boolean isList = isList(root, isNamed);
        if (isTwice(root, "kind") && (isTwice(root, "metadata") || root.get("items") != null)) {
            mistake(root.position(), "the key 'kind' appears twice, so the second object replaces the first", separate);
        } else if (isList && isTwice(root, "items")) {
            mistake(root.position(), "the key 'items' appears twice, so the first items are lost", "keep one list");
        } else if (isList) {
            addItems(root);
        } else if (kind.isEmpty() || Nodes.text(root, "apiVersion").isEmpty()) {
            mistake(root.position(), "this is not a manifest: it lacks apiVersion or kind", MANIFEST);
        } else if (Nodes.text(root, "apiVersion").startsWith("kustomize.config.k8s.io/") && !isNamed) {
            mistake(
                    root.position(),
                    "a " + kind + " is a Kustomize file, not a Kubernetes object",
                    "save it as kustomization.yaml in the output folder, and name it in --keep");
        } else if (!isNamed && Nodes.text(root, "metadata", "generateName").isEmpty()) {
            mistake(root.position(), "a " + kind + " without metadata.name", "set metadata.name");
        } else {
            Document document = new Document(root, "");
            Position first = isNamed ? seen.putIfAbsent(document.key(), root.position()) : null;
            if (first == null) {
                objects.add(root);
            } else {
                mistake(root.position(), document + " appears twice, first at " + first, "remove one of them");
            }
        }
    }

    /** A custom resource such as an {@code AllowList} may have items too, but it has a name and they are not objects. */
    private static boolean isList(MapNode root, boolean isNamed) {
        return Nodes.text(root, "kind").endsWith("List")
                && root.get("items") != null
                && (!isNamed
                        || Inventory.isBuiltIn(Nodes.text(root, "apiVersion"))
                        || Nodes.maps(root, "items").stream().anyMatch(item -> item.get("apiVersion") != null));
    }

    private void addItems(MapNode list) {
        if (!(list.get("items") instanceof ListNode items)) {
            mistake(list.position(), "'items' is not a list", "begin each item with '- '");
            return;
        }
        for (Node item : items.items()) {
            if (item instanceof MapNode object) {
                add(object, "begin each item with '- '");
            } else {
                mistake(item.position(), "this item is not a manifest", MANIFEST);
            }
        }
    }

    /** The reader keeps the last of two equal keys, and reports the duplicate at its position. */
    private boolean isTwice(MapNode root, String key) {
        return root.entries().stream()
                .anyMatch(entry -> entry.key().text().equals(key)
                        && duplicateKeys.containsKey(entry.key().position()));
    }

    private void mistake(Position position, String what, String fix) {
        mistakes.add(new Mistake(position + ": " + what, fix));
    }
}
