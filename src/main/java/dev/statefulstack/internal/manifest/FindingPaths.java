package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.tree.Position;
import java.util.StringTokenizer;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the path of a finding to a position in the file. Paths are human-readable: {@code spec.serviceName},
 * {@code container kafka env NAME}, {@code container kafka readinessProbe}, {@code spec.ports http}.
 *
 * <p>A finding may be about a missing field, so a path resolves to its deepest existing part.
 */
final class FindingPaths {
    private static final String[] LISTS = {"containers", "initContainers", "ephemeralContainers"};

    private FindingPaths() {}

    static Position find(MapNode root, String path) {
        Node at = root;
        Position place = root.position();
        StringTokenizer words = new StringTokenizer(path, " ");
        while (words.hasMoreTokens()) {
            String word = words.nextToken();
            if (word.equals("container") && words.hasMoreTokens()) {
                MapNode container = container(root, words.nextToken());
                if (container == null) {
                    return place;
                }
                at = container;
                place = container.position();
                continue;
            }
            StringTokenizer steps = new StringTokenizer(word, ".");
            while (steps.hasMoreTokens()) {
                MapNode.Entry entry = at instanceof MapNode map ? entry(map, steps.nextToken()) : null;
                Node item = entry == null ? item(at, word) : null;
                if (item != null) {
                    at = item;
                    place = valueOf(item);
                    break;
                }
                if (entry == null) {
                    return place;
                }
                at = entry.value();
                place = at instanceof ScalarNode ? at.position() : entry.key().position();
            }
        }
        return place;
    }

    private static MapNode.@Nullable Entry entry(MapNode map, String key) {
        for (MapNode.Entry entry : map.entries()) {
            if (entry.key().text().equals(key)) {
                return entry;
            }
        }
        return null;
    }

    private static @Nullable Node item(@Nullable Node list, String name) {
        if (list instanceof ListNode items) {
            for (Node item : items.items()) {
                if (Nodes.text(item, "name").equals(name)) {
                    return item;
                }
            }
        }
        return null;
    }

    /** Returns the position of a variable's value, or of the start of any other named item. */
    private static Position valueOf(Node item) {
        Node value = Nodes.find(item, "value");
        return value == null ? item.position() : value.position();
    }

    private static @Nullable MapNode container(MapNode root, String name) {
        MapNode template = Workload.templateOf(root);
        if (template != null) {
            for (String list : LISTS) {
                if (item(Nodes.find(template, "spec", list), name) instanceof MapNode container) {
                    return container;
                }
            }
        }
        return null;
    }
}
