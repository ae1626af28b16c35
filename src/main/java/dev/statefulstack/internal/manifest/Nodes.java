package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Lists;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads values from an unvalidated tree. A value that is absent or has another type reads as empty. */
public final class Nodes {
    private Nodes() {}

    // The fixed-arity overloads exist because allocating a varargs array per lookup would dominate the run time.

    public static @Nullable Node find(@Nullable Node from, String key) {
        return from instanceof MapNode map ? map.get(key) : null;
    }

    public static @Nullable Node find(@Nullable Node from, String key, String next) {
        return from instanceof MapNode map && map.get(key) instanceof MapNode inner ? inner.get(next) : null;
    }

    public static @Nullable Node find(@Nullable Node from, String key, String next, String last) {
        return find(from, key, next) instanceof MapNode map ? map.get(last) : null;
    }

    public static @Nullable Node find(@Nullable Node from, String... path) {
        @Nullable Node node = from;
        for (String key : path) {
            if (!(node instanceof MapNode map)) {
                return null;
            }
            node = map.get(key);
        }
        return node;
    }

    /** Returns all values at a dotted path. A list along the path contributes each of its items. */
    public static List<Node> all(Node from, String path) {
        if (from instanceof ListNode list) {
            List<Node> found = new ArrayList<>();
            for (Node item : list.items()) {
                found.addAll(all(item, path));
            }
            return List.copyOf(found);
        }
        int dot = path.indexOf('.');
        Node next = find(from, dot < 0 ? path : path.substring(0, dot));
        if (next == null) {
            return List.of();
        }
        return dot < 0 ? List.of(next) : all(next, path.substring(dot + 1));
    }

    public static String text(@Nullable Node from, String key) {
        return text(find(from, key));
    }

    public static String text(@Nullable Node from, String key, String next) {
        return text(find(from, key, next));
    }

    public static String text(@Nullable Node from, String key, String next, String last) {
        return text(find(from, key, next, last));
    }

    public static String text(@Nullable Node from, String... path) {
        return text(find(from, path));
    }

    /** The text of a scalar; empty for null and anything else. */
    public static String text(@Nullable Node node) {
        return node instanceof ScalarNode scalar && scalar.kind() != ScalarNode.Kind.NULL ? scalar.text() : "";
    }

    public static List<MapNode> maps(@Nullable Node from, String key) {
        return maps(find(from, key));
    }

    public static List<MapNode> maps(@Nullable Node from, String key, String next) {
        return maps(find(from, key, next));
    }

    public static List<MapNode> maps(@Nullable Node from, String... path) {
        return maps(find(from, path));
    }

    private static List<MapNode> maps(@Nullable Node list) {
        if (!(list instanceof ListNode all)) {
            return List.of();
        }
        return all.hasOnlyMaps() ? asMaps(all.items()) : mapsAmong(all.items());
    }

    /** Nearly all such lists contain only maps, and need no copy. */
    @SuppressWarnings("unchecked") // all of them are, and the list never changes
    private static List<MapNode> asMaps(List<Node> items) {
        return (List<MapNode>) (List<?>) items;
    }

    private static List<MapNode> mapsAmong(List<Node> items) {
        List<MapNode> found = new ArrayList<>(items.size());
        for (Node item : items) {
            if (item instanceof MapNode map) {
                found.add(map);
            }
        }
        return found;
    }

    /** The item with the name, such as a variable or a port; null where none has it. */
    public static @Nullable MapNode named(List<MapNode> items, String name) {
        for (MapNode item : items) {
            if (text(item, "name").equals(name)) {
                return item;
            }
        }
        return null;
    }

    public static List<Node> items(@Nullable Node from, String key) {
        return items(find(from, key));
    }

    public static List<Node> items(@Nullable Node from, String key, String next, String last) {
        return items(find(from, key, next, last));
    }

    public static List<Node> items(@Nullable Node from, String... path) {
        return items(find(from, path));
    }

    private static List<Node> items(@Nullable Node list) {
        return list instanceof ListNode items ? items.items() : List.of();
    }

    /** Whether the text is part of a key or a value at the node or below it. */
    public static boolean contains(Node node, String text) {
        if (node instanceof MapNode map) {
            for (MapNode.Entry entry : map.entries()) {
                if (entry.key().text().contains(text) || contains(entry.value(), text)) {
                    return true;
                }
            }
        }
        for (Node item : items(node)) {
            if (contains(item, text)) {
                return true;
            }
        }
        return node instanceof ScalarNode scalar && scalar.text().contains(text);
    }

    /** Returns all values at the node and below it, without the keys. */
    public static List<String> texts(@Nullable Node node) {
        return node == null
                ? List.of()
                : node.scalars().stream().map(Nodes::text).toList();
    }

    /** The number of values at the node and below it in which the pattern is found. */
    public static int count(Node node, Pattern pattern) {
        return (int) node.scalars().stream()
                .filter(scalar -> pattern.matcher(scalar.text()).find())
                .count();
    }

    /** A map of scalars, such as labels. */
    public static Map<String, String> strings(@Nullable Node from, String key, String next) {
        return strings(find(from, key, next));
    }

    public static Map<String, String> strings(@Nullable Node from, String key, String next, String last) {
        return strings(find(from, key, next, last));
    }

    public static Map<String, String> strings(@Nullable Node from, String... path) {
        return strings(find(from, path));
    }

    private static Map<String, String> strings(@Nullable Node node) {
        Map<String, String> found = new LinkedHashMap<>();
        if (node instanceof MapNode map) {
            for (MapNode.Entry entry : map.entries()) {
                if (entry.value() instanceof ScalarNode scalar) {
                    found.put(entry.key().text(), scalar.text());
                }
            }
        }
        return found;
    }

    /** Returns the integer at the path, or {@code absent}. */
    public static int integer(Node from, int absent, String key) {
        return integer(find(from, key), absent);
    }

    public static int integer(Node from, int absent, String... path) {
        return integer(find(from, path), absent);
    }

    private static int integer(@Nullable Node node, int absent) {
        if (node instanceof ScalarNode scalar && scalar.kind() == ScalarNode.Kind.INTEGER) {
            try {
                return Integer.parseInt(scalar.text());
            } catch (NumberFormatException outOfRange) {
                return absent;
            }
        }
        return absent;
    }

    /**
     * A flag of a container's program.
     *
     * @param field {@code command} or {@code args}
     * @param word the argument that contains the value
     */
    public record Argument(String field, Node word, String value) {}

    /** Returns a container's command, and then its arguments. */
    public static List<String> commandLine(MapNode container) {
        List<String> words = new ArrayList<>();
        for (Node word : Lists.concat(items(container, "command"), items(container, "args"))) {
            words.add(text(word));
        }
        return words;
    }

    /** The flag among command and arguments, written {@code --flag=value} or in two words; null where there is none. */
    public static @Nullable Argument argument(MapNode container, String flag) {
        for (String field : List.of("command", "args")) {
            List<Node> words = items(container, field);
            for (int i = 0; i < words.size(); i++) {
                String word = text(words.get(i));
                if (word.startsWith(flag + "=")) {
                    return new Argument(field, words.get(i), word.substring(flag.length() + 1));
                }
                if (word.equals(flag) && i + 1 < words.size()) {
                    return new Argument(field, words.get(i + 1), text(words.get(i + 1)));
                }
            }
        }
        return null;
    }

    /** Returns the entries of the map at a path; none if there is no map. */
    public static List<MapNode.Entry> entries(@Nullable Node from, String... path) {
        return find(from, path) instanceof MapNode map ? map.entries() : List.of();
    }
}
