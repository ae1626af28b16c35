package dev.statefulstack.internal.text.tree;

import dev.statefulstack.tree.Position;
import java.util.List;

/** Values in order. */
public record ListNode(List<Node> items, Position position) implements Node {
    public ListNode {
        items = List.copyOf(items);
    }

    public ListNode(List<Node> items) {
        this(items, Position.NONE);
    }

    public boolean hasOnlyMaps() {
        for (int i = 0, size = items.size(); i < size; i++) {
            if (!(items.get(i) instanceof MapNode)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof ListNode list && position.equals(list.position) && items.equals(list.items));
    }

    @Override
    public int hashCode() {
        return items.hashCode();
    }
}
