package dev.statefulstack.plan;

import dev.statefulstack.annotation.Internal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The Kubernetes nodes that pods may run on.
 *
 * @param labels sorted by key; of several with one key, the last counts
 */
@Internal
public record NodeConstraints(List<NodeLabel> labels, List<Toleration> tolerations) {
    public NodeConstraints {
        Map<String, NodeLabel> byKey = new TreeMap<>();
        for (NodeLabel label : labels) {
            byKey.put(label.key(), label);
        }
        labels = List.copyOf(byKey.values());
        tolerations = List.copyOf(tolerations);
    }

    /** Returns null if the pool or one of its arguments is null. */
    public static @Nullable NodeConstraints of(@Nullable NodePool pool) {
        return pool == null ? null : pool.constraints;
    }
}
