package dev.statefulstack.internal.text.tree;

import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keys and values in the order in which they are written. Keys are unique. */
public record MapNode(List<Entry> entries, Position position) implements Node {
    /** One key with its value. The key is a scalar, so that it has its own position. */
    public record Entry(ScalarNode key, Node value) {
        public Entry(String key, Node value) {
            this(ScalarNode.string(key), value);
        }

        @Override
        public boolean equals(Object other) {
            return this == other
                    || (other instanceof Entry entry && key.equals(entry.key) && value.equals(entry.value));
        }

        @Override
        public int hashCode() {
            return 31 * key.hashCode() + value.hashCode();
        }
    }

    public MapNode {
        entries = List.copyOf(entries);
    }

    public MapNode(List<Entry> entries) {
        this(entries, Position.NONE);
    }

    /** A copy with another value for a key that it has; null removes the key. */
    public MapNode with(String key, @Nullable Node value) {
        List<Entry> changed = new ArrayList<>(entries.size());
        for (Entry entry : entries) {
            if (!entry.key().text().equals(key)) {
                changed.add(entry);
            } else if (value != null) {
                changed.add(new Entry(entry.key(), value));
            }
        }
        return new MapNode(changed, position);
    }

    /** Like {@link #with}, but it appends a key that the map lacks. */
    public MapNode withEntry(String key, @Nullable Node value) {
        if (value == null || get(key) != null) {
            return with(key, value);
        }
        List<Entry> more = new ArrayList<>(entries);
        more.add(new Entry(key, value));
        return new MapNode(more, position);
    }

    /** Like {@link #withEntry}, for a key in nested maps. It creates those that are missing. */
    public MapNode withAt(@Nullable Node value, String... path) {
        if (path.length == 1) {
            return withEntry(path[0], value);
        }
        MapNode inner = get(path[0]) instanceof MapNode map ? map : new MapNode(List.of());
        return withEntry(path[0], inner.withAt(value, Arrays.copyOfRange(path, 1, path.length)));
    }

    /** The map without keys whose value is null, as the API server reads it. */
    public MapNode withoutNulls() {
        return hasNulls(this) ? (MapNode) withoutNulls(this) : this;
    }

    private static boolean hasNulls(Node node) {
        if (node instanceof MapNode map) {
            for (Entry entry : map.entries()) {
                if (hasNulls(entry.value())) {
                    return true;
                }
            }
        } else if (node instanceof ListNode list) {
            for (Node item : list.items()) {
                if (hasNulls(item)) {
                    return true;
                }
            }
        }
        return node.isNull();
    }

    private static Node withoutNulls(Node node) {
        if (node instanceof MapNode map) {
            List<Entry> kept = new ArrayList<>(map.entries().size());
            for (Entry entry : map.entries()) {
                if (!entry.value().isNull()) {
                    kept.add(new Entry(entry.key(), withoutNulls(entry.value())));
                }
            }
            return new MapNode(kept, map.position());
        }
        return node instanceof ListNode list
                ? new ListNode(list.items().stream().map(MapNode::withoutNulls).toList(), list.position())
                : node;
    }

    /** The value under {@code key}, or null. Maps in manifests are small: a scan beats an index. */
    public @Nullable Node get(String key) {
        // By index: an iterator for each look-up is a tenth of what checks cost.
        for (int i = 0, size = entries.size(); i < size; i++) {
            Entry entry = entries.get(i);
            if (entry.key().text().equals(key)) {
                return entry.value();
            }
        }
        return null;
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof MapNode map && position.equals(map.position) && entries.equals(map.entries));
    }

    @Override
    public int hashCode() {
        return entries.hashCode();
    }
}
