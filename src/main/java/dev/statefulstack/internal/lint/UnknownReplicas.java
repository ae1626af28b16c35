package dev.statefulstack.internal.lint;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Placeholders;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.ScalarNode;

/**
 * A replica count that is a placeholder. Rules about other fields and objects depend on it, so the manifests are checked with
 * two counts, and only the findings that both have are reported.
 */
public final class UnknownReplicas {
    public static final int FEW = 1;
    public static final int MANY = 3;

    private UnknownReplicas() {}

    public static boolean areIn(MapNode root) {
        return Nodes.find(root, "spec", "replicas") instanceof ScalarNode replicas
                && replicas.kind() == ScalarNode.Kind.STRING
                && Placeholders.areIn(replicas.text());
    }

    /** Returns the manifest with this count in place of a placeholder. */
    public static MapNode assume(MapNode root, int count) {
        if (!areIn(root)
                || !(root.get("spec") instanceof MapNode spec)
                || !(spec.get("replicas") instanceof ScalarNode old)) {
            return root;
        }
        ScalarNode replicas = new ScalarNode(ScalarNode.Kind.INTEGER, String.valueOf(count), old.position());
        return root.with("spec", spec.with("replicas", replicas));
    }
}
