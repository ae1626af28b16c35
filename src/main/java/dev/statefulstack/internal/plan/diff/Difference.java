package dev.statefulstack.internal.plan.diff;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.tree.Position;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A field that differs.
 *
 * @param path keys, and items of lists as {@code [name]}
 * @param before null where the field is new
 * @param after null where the field was removed
 * @param placeBefore where it was, or where its parent was
 * @param placeAfter likewise
 * @param order whether both are lists of the same items in another order
 * @param redactor masks the secrets of both versions of the object
 */
public record Difference(
        List<String> path,
        @Nullable Node before,
        @Nullable Node after,
        Position placeBefore,
        Position placeAfter,
        boolean order,
        Redactor redactor) {
    public Difference {
        path = List.copyOf(path);
    }

    public boolean startsWith(String... keys) {
        return path.size() >= keys.length && path.subList(0, keys.length).equals(Arrays.asList(keys));
    }

    /** The path segment at this index; empty if the path is shorter. */
    public String segment(int keys) {
        return path.size() > keys ? path.get(keys) : "";
    }

    /** {@code spec.template.spec.containers[kafka].image}, from the key at {@code from} on. */
    public String path(int from) {
        StringBuilder text = new StringBuilder();
        for (String step : path.subList(Math.min(from, path.size()), path.size())) {
            if (text.length() > 0 && !step.startsWith("[")) {
                text.append('.');
            }
            text.append(step);
        }
        return text.toString();
    }

    /**
     * Whether this change of a list of scalars leaves each item as an earlier change of that list has set it. Such a list, like
     * {@code args}, differs as a whole. Items are compared by position, because a value belongs to the flag before it.
     */
    public boolean keepsItemsOf(Difference earlier) {
        if (!(earlier.before instanceof ListNode first
                && earlier.after instanceof ListNode second
                && after instanceof ListNode third
                && Stream.of(first, second, third)
                        .flatMap(list -> list.items().stream())
                        .allMatch(ScalarNode.class::isInstance))) {
            return false;
        }
        return IntStream.range(0, Math.max(first.items().size(), second.items().size()))
                .filter(index -> !item(first, index).equals(item(second, index)))
                .allMatch(index -> item(second, index).equals(item(third, index)));
    }

    private static Optional<String> item(ListNode list, int index) {
        return index < list.items().size() ? Optional.of(Nodes.text(list.items().get(index))) : Optional.empty();
    }

    /** {@code 10Gi -> 20Gi}. */
    public String values() {
        if (order) {
            return "reordered: " + Values.show(redactor.node(Objects.requireNonNull(after)));
        }
        return Values.change(redactor, before, after);
    }
}
