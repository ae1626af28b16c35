package dev.statefulstack.plan;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.model.NodeConstraints;
import dev.statefulstack.internal.model.NodeLabel;
import dev.statefulstack.internal.text.values.Lists;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The Kubernetes nodes of dedicated controllers or masters. Immutable: each option returns a modified copy. */
@CheckReturnValue
public final class NodePool {
    /** Null after a null argument, which the stack reports. */
    final @Nullable NodeConstraints constraints;

    private NodePool(@Nullable NodeConstraints constraints) {
        this.constraints = constraints;
    }

    /** Selects every Kubernetes node without a taint. */
    public static NodePool any() {
        return new NodePool(new NodeConstraints(List.of(), List.of()));
    }

    /** Selects only nodes with this label. Call it once for each label. */
    public NodePool nodeSelector(String key, String value) {
        return selecting(NodeLabel.of(key, NodeLabel.Match.EQUALS, value));
    }

    /** Selects only nodes whose label has one of these values. */
    public NodePool nodeSelectorIn(String key, String... values) {
        return selecting(NodeLabel.of(key, NodeLabel.Match.IN, values));
    }

    /** Selects only nodes that have this label, with any value. */
    public NodePool nodeSelectorExists(String key) {
        return selecting(NodeLabel.of(key, NodeLabel.Match.EXISTS));
    }

    /** Tolerates the taint with this key and any value. */
    public NodePool toleration(String key, Toleration.Effect effect) {
        return tolerating(key == null || effect == null ? null : new Toleration(key, null, effect));
    }

    /** Tolerates the taint with this key and value. */
    public NodePool toleration(String key, String value, Toleration.Effect effect) {
        return tolerating(key == null || value == null || effect == null ? null : new Toleration(key, value, effect));
    }

    private NodePool selecting(@Nullable NodeLabel label) {
        return new NodePool(
                constraints == null || label == null
                        ? null
                        : new NodeConstraints(
                                Lists.concat(constraints.labels(), List.of(label)), constraints.tolerations()));
    }

    private NodePool tolerating(@Nullable Toleration toleration) {
        return new NodePool(
                constraints == null || toleration == null
                        ? null
                        : new NodeConstraints(
                                constraints.labels(), Lists.concat(constraints.tolerations(), List.of(toleration))));
    }

    /** Returns how findings quote it. */
    @Override
    public String toString() {
        return "NodePool.any()...";
    }
}
