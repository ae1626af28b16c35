package dev.statefulstack.internal.text.tree;

import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** A value in a manifest: a map, a list or a scalar. */
public sealed interface Node permits MapNode, ListNode, ScalarNode {
    /** Where the value was read, or {@link Position#NONE}. */
    Position position();

    /** Returns all scalars at this node and below it, without the keys. */
    default List<ScalarNode> scalars() {
        List<ScalarNode> found = new ArrayList<>();
        addScalars(this, found);
        return found;
    }

    private static void addScalars(Node node, List<ScalarNode> found) {
        switch (node) {
            case MapNode map -> map.entries().forEach(entry -> addScalars(entry.value(), found));
            case ListNode list -> list.items().forEach(item -> addScalars(item, found));
            case ScalarNode scalar -> found.add(scalar);
        }
    }

    /** Returns a copy in which each of the {@link #scalars} is replaced. */
    default Node withScalars(Function<ScalarNode, Node> replacement) {
        return switch (this) {
            case MapNode map ->
                new MapNode(
                        map.entries().stream()
                                .map(entry -> new MapNode.Entry(
                                        entry.key(), entry.value().withScalars(replacement)))
                                .toList(),
                        position());
            case ListNode list ->
                new ListNode(
                        list.items().stream()
                                .map(item -> item.withScalars(replacement))
                                .toList(),
                        position());
            case ScalarNode scalar -> replacement.apply(scalar);
        };
    }

    default boolean isNull() {
        return this instanceof ScalarNode scalar && scalar.kind() == ScalarNode.Kind.NULL;
    }
}
