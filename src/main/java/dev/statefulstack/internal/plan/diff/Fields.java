package dev.statefulstack.internal.plan.diff;

import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The fields of a map during normalization. Defaults get the source position of their map. */
final class Fields {
    private final Map<String, MapNode.Entry> entries = new LinkedHashMap<>();
    private final Position position;

    Fields(MapNode map) {
        position = map.position();
        for (MapNode.Entry entry : map.entries()) {
            entries.put(entry.key().text(), entry);
        }
    }

    boolean has(String key) {
        return entries.containsKey(key);
    }

    String text(String key) {
        MapNode.Entry entry = entries.get(key);
        return entry != null && entry.value() instanceof ScalarNode scalar ? scalar.text() : "";
    }

    /** Sets a default, unless the field is present. */
    Fields orElse(String key, Node value) {
        entries.putIfAbsent(key, new MapNode.Entry(key, KindDefaults.defaulted(value, position)));
        return this;
    }

    Fields put(String key, Node value) {
        MapNode.Entry old = entries.get(key);
        entries.put(key, old == null ? new MapNode.Entry(key, value) : new MapNode.Entry(old.key(), value));
        return this;
    }

    Fields remove(String... keys) {
        for (String key : keys) {
            entries.remove(key);
        }
        return this;
    }

    /** Changes the map under the key, where there is one. */
    Fields in(String key, UnaryOperator<MapNode> change) {
        MapNode.Entry entry = entries.get(key);
        if (entry != null && entry.value() instanceof MapNode map) {
            entries.put(key, new MapNode.Entry(entry.key(), change.apply(map)));
        }
        return this;
    }

    /** Changes every map of the list under the key, where there is one. */
    Fields each(String key, UnaryOperator<MapNode> change) {
        MapNode.Entry entry = entries.get(key);
        if (entry != null && entry.value() instanceof ListNode list) {
            List<Node> items = new ArrayList<>();
            for (Node item : list.items()) {
                items.add(item instanceof MapNode map ? change.apply(map) : item);
            }
            entries.put(key, new MapNode.Entry(entry.key(), new ListNode(items, list.position())));
        }
        return this;
    }

    MapNode done() {
        return new MapNode(new ArrayList<>(entries.values()), position);
    }
}
