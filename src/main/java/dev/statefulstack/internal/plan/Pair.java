package dev.statefulstack.internal.plan;

import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.plan.diff.Difference;
import dev.statefulstack.internal.plan.diff.TreeEquality;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.tree.Position;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One object in both versions.
 *
 * @param before null where the object is new
 * @param after null where the object was removed
 */
public record Pair(@Nullable Document before, @Nullable Document after) {
    public Pair {
        if (before == null && after == null) {
            throw new IllegalArgumentException("no object");
        }
    }

    /** The new version of the object, or the old one if it was removed. */
    public Document document() {
        return after == null ? required(before) : after;
    }

    /** The object with the line of the user's code that it comes from, where that is known. */
    public String title() {
        return document().title();
    }

    public String kind() {
        return document().kind();
    }

    public String name() {
        return document().name();
    }

    public String namespace() {
        return document().namespace();
    }

    /** Whether the object is in both versions. */
    public boolean isKept() {
        return before != null && after != null;
    }

    /** Whether both versions have the object with the same content. */
    public boolean isUnchanged() {
        return before != null && after != null && TreeEquality.isUnchanged(before, after);
    }

    /** Whether it is a ConfigMap with another content hash: the old object stays beside the new one. */
    public boolean isRenamed() {
        return before != null && after != null && !before.name().equals(after.name());
    }

    /** The whole object. */
    public Spot spot() {
        return new Spot(
                this,
                "",
                before == null ? Position.NONE : before.root().position(),
                after == null ? Position.NONE : after.root().position());
    }

    /** The field that differs. */
    public Spot spot(Difference difference) {
        return new Spot(this, difference.path(0), difference.placeBefore(), difference.placeAfter());
    }

    /** The position of a field in each version, or of its nearest ancestor if the field is absent. */
    public Spot spot(String... path) {
        return new Spot(this, String.join(".", path), position(before, path), position(after, path));
    }

    /** The position of nodes that the caller has already found, such as an environment variable. */
    public Spot spot(String path, @Nullable Node inBefore, @Nullable Node inAfter) {
        return new Spot(
                this,
                path,
                inBefore == null ? spot().before() : inBefore.position(),
                inAfter == null ? spot().after() : inAfter.position());
    }

    /** A part of a container, such as {@code image}. */
    public Spot partOf(String container, String part, @Nullable Node inBefore, @Nullable Node inAfter) {
        return spot("spec.template.spec.containers[" + container + "]." + part, inBefore, inAfter);
    }

    private static Position position(@Nullable Document document, String... path) {
        if (document == null) {
            return Position.NONE;
        }
        Position nearest = document.root().position();
        for (int length = 1; length <= path.length; length++) {
            Node node = Nodes.find(document.root(), Arrays.copyOf(path, length));
            if (node == null) {
                return nearest;
            }
            nearest = node.position();
        }
        return nearest;
    }

    private static Document required(@Nullable Document document) {
        if (document == null) {
            throw new IllegalArgumentException("no object");
        }
        return document;
    }
}
