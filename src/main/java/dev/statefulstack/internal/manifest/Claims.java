package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.MapNode;

/** Reads a PVC or a volume claim template. A field that is not set is an empty string. */
public final class Claims {
    private Claims() {}

    /** Returns the requested size. */
    public static String size(MapNode claim) {
        return Nodes.text(claim, "spec", "resources", "requests", "storage");
    }

    public static String storageClass(MapNode claim) {
        return Nodes.text(claim, "spec", "storageClassName");
    }
}
