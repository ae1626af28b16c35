package dev.statefulstack.internal.text.tree;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds trees from Java's maps, collections and scalars. */
public final class Trees {
    private Trees() {}

    /** Returns a map with these keys and values in their order, without the values that are null or have no items. */
    public static MapNode map(@Nullable Object... keysAndValues) {
        List<MapNode.Entry> entries = new ArrayList<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            Node value = of(keysAndValues[i + 1]);
            boolean isEmpty = switch (value) {
                case MapNode map -> map.entries().isEmpty();
                case ListNode list -> list.items().isEmpty();
                case ScalarNode scalar -> scalar.kind() == ScalarNode.Kind.NULL;
            };
            if (!isEmpty) {
                entries.add(new MapNode.Entry(String.valueOf(keysAndValues[i]), value));
            }
        }
        return new MapNode(entries);
    }

    public static Node of(@Nullable Object value) {
        return switch (value) {
            case null -> ScalarNode.nil();
            case Node node -> node;
            case Map<?, ?> map ->
                new MapNode(map.entrySet().stream()
                        .map(entry -> new MapNode.Entry(String.valueOf(entry.getKey()), of(entry.getValue())))
                        .toList());
            case Collection<?> items ->
                new ListNode(items.stream().map(Trees::of).toList());
            case Boolean flag -> ScalarNode.bool(flag);
            case Integer number -> ScalarNode.integer(number);
            case Long number -> ScalarNode.integer(number);
            default -> ScalarNode.string(value.toString());
        };
    }
}
