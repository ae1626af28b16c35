package dev.statefulstack.internal.plan.diff;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.List;

/** Recognizes unchanged objects. Most of a plan's are, and this test costs far less than a {@link Comparison}. */
public final class TreeEquality {
    private TreeEquality() {}

    /** Returns whether both have the same keys and values in the same order, at any position. */
    public static boolean isUnchanged(Document before, Document after) {
        return before.namespace().equals(after.namespace()) && isEqual(before.root(), after.root());
    }

    @SuppressWarnings("ReferenceEquality") // the versions share the trees of unchanged files
    private static boolean isEqual(Node one, Node other) {
        if (one == other) {
            return true;
        }
        return switch (one) {
            case MapNode map -> other instanceof MapNode second && hasEqualEntries(map.entries(), second.entries());
            case ListNode list -> other instanceof ListNode second && hasEqualItems(list.items(), second.items());
            case ScalarNode scalar ->
                other instanceof ScalarNode second
                        && scalar.kind() == second.kind()
                        && scalar.text().equals(second.text())
                        && scalar.spelling().equals(second.spelling());
        };
    }

    private static boolean hasEqualEntries(List<MapNode.Entry> one, List<MapNode.Entry> other) {
        boolean isEqual = one.size() == other.size();
        for (int i = 0; isEqual && i < one.size(); i++) {
            isEqual = isEqual(one.get(i).key(), other.get(i).key())
                    && isEqual(one.get(i).value(), other.get(i).value());
        }
        return isEqual;
    }

    private static boolean hasEqualItems(List<Node> one, List<Node> other) {
        boolean isEqual = one.size() == other.size();
        for (int i = 0; isEqual && i < one.size(); i++) {
            isEqual = isEqual(one.get(i), other.get(i));
        }
        return isEqual;
    }
}
