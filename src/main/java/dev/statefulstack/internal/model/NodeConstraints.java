package dev.statefulstack.internal.model;

import dev.statefulstack.plan.Toleration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The Kubernetes nodes that pods may run on.
 *
 * @param labels sorted by key; of several with one key, the last counts
 */
public record NodeConstraints(List<NodeLabel> labels, List<Toleration> tolerations) {
    public NodeConstraints {
        Map<String, NodeLabel> byKey = new TreeMap<>();
        for (NodeLabel label : labels) {
            byKey.put(label.key(), label);
        }
        labels = List.copyOf(byKey.values());
        tolerations = List.copyOf(tolerations);
    }
}
