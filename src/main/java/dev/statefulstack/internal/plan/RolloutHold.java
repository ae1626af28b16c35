package dev.statefulstack.internal.plan;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServerSideApply;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.FieldValue;
import dev.statefulstack.internal.plan.action.Selection;
import dev.statefulstack.internal.plan.action.Write;
import dev.statefulstack.internal.plan.diff.StoredObject;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the StatefulSet controller from replacing pods: the strategy {@code OnDelete}, and an annotation that tells it from a user's own.
 * Unlike a partition, it leaves the order of the pods open.
 */
public final class RolloutHold {
    /** The advice for a held rollout. */
    public static final String FIX = "unless it is still running, finish or revert it with statefulstack apply";

    private static final String STRATEGY = "updateStrategy";
    private static final String OPTIONS = "rollingUpdate";
    private static final String ROLLING = "RollingUpdate";
    private static final String ON_DELETE = "OnDelete";

    private RolloutHold() {}

    /** Whether the live StatefulSet is held. */
    public static boolean isOn(Document set) {
        return isMarked(set) && new Workload(set).isOnDelete();
    }

    /** Whether it has the annotation. Another tool may leave that behind when it restores the strategy. */
    public static boolean isMarked(Document set) {
        return set.kind().equals("StatefulSet")
                && Nodes.find(set.root(), "metadata", "annotations", Labels.HELD_ROLLOUT) != null;
    }

    /** Whether the manifest has the strategy that stacks generate. Any other is the user's own. */
    public static boolean hasDefaultStrategy(Document manifest) {
        Node strategy = Nodes.find(manifest.root(), "spec", STRATEGY);
        return Nodes.text(strategy, "type").equals(ROLLING)
                && Nodes.strings(strategy, OPTIONS).equals(Collections.singletonMap("partition", "0"));
    }

    /** Returns the manifest with the hold. It must arrive in the same write as the template, which would undo an earlier patch. */
    public static Document added(Document manifest) {
        // The API server rejects options beside OnDelete.
        MapNode root = manifest.root().withAt(strategy(ON_DELETE, ScalarNode.nil()), "spec", STRATEGY);
        return new Document(
                root.withAt(ScalarNode.string("true"), "metadata", "annotations", Labels.HELD_ROLLOUT),
                "",
                manifest.namespace());
    }

    /** Returns the manifest without the hold. */
    static MapNode removed(MapNode manifest) {
        return Nodes.find(manifest, "metadata", "annotations", Labels.HELD_ROLLOUT) == null
                ? manifest
                : rolling(manifest).withAt(null, "metadata", "annotations", Labels.HELD_ROLLOUT);
    }

    /** Returns a live object as plans compare it, to which the hold is no change. It stays {@linkplain #isMarked marked}. */
    public static Document hidden(Document live) {
        if (!isMarked(live)) {
            return live;
        }
        MapNode root = isOn(live) ? rolling(live.root()) : live.root();
        if (StoredObject.hasLastApplied(live)) {
            String applied = YamlWriter.write(List.of(removed(AppliedManifest.of(live))));
            root = root.withAt(ScalarNode.string(applied), "metadata", "annotations", ServerSideApply.LAST_APPLIED);
        }
        return new Document(root, "", live.namespace());
    }

    /** Returns what kubectl should remember as the last applied manifest; empty if that has no hold. */
    public static Optional<MapNode> correctedLastApplied(Document live) {
        MapNode applied = AppliedManifest.of(live);
        return StoredObject.hasLastApplied(live) && isMarked(new Document(applied, ""))
                ? Optional.of(removed(applied))
                : Optional.empty();
    }

    /** Returns the patch that holds a StatefulSet, before a write that leaves the strategy alone. */
    public static Action hold(Document set) {
        return patch(
                set,
                mark("true"),
                FieldValue.of(ON_DELETE, "spec", STRATEGY, "type"),
                FieldValue.of(null, "spec", STRATEGY, OPTIONS));
    }

    /** Returns the patch that ends the hold. A strategy that somebody else has set since stays. */
    public static Action release(Document live) {
        return isOn(live)
                ? patch(
                        live,
                        mark(null),
                        FieldValue.of(ROLLING, "spec", STRATEGY, "type"),
                        FieldValue.of(0, "spec", STRATEGY, OPTIONS, "partition"))
                : patch(live, mark(null));
    }

    private static FieldValue mark(@Nullable String value) {
        return FieldValue.of(value, "metadata", "annotations", Labels.HELD_ROLLOUT);
    }

    private static Action patch(Document set, FieldValue... fields) {
        return new Action(new Write.Patch(Selection.of(set), List.of(fields), false), set);
    }

    private static MapNode rolling(MapNode set) {
        MapNode options = new MapNode(List.of(new MapNode.Entry("partition", ScalarNode.integer(0))));
        return set.withAt(strategy(ROLLING, options), "spec", STRATEGY);
    }

    private static MapNode strategy(String type, Node options) {
        return new MapNode(
                List.of(new MapNode.Entry("type", ScalarNode.string(type)), new MapNode.Entry(OPTIONS, options)));
    }
}
