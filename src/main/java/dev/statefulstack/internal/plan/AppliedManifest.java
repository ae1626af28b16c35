package dev.statefulstack.internal.plan;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServerSideApply;
import dev.statefulstack.internal.manifest.TrackingMarks;
import dev.statefulstack.internal.plan.diff.Comparison;
import dev.statefulstack.internal.plan.diff.StoredObject;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Tells whether {@code kubectl apply} of a manifest has reached a live object. */
public final class AppliedManifest {
    private AppliedManifest() {}

    /** Whether one of the live objects is the manifest's, and has it. */
    public static boolean isIn(List<Document> live, Document manifest) {
        return live.stream().anyMatch(object -> isSame(object, manifest) && has(RolloutHold.hidden(object), manifest));
    }

    /** Whether the manifest is that of the live object. It may leave out the namespace, or have one without need. */
    public static boolean isSame(Document live, Document manifest) {
        return live.kind().equals(manifest.kind())
                && live.name().equals(manifest.name())
                && (live.namespace().equals(manifest.namespace())
                        || live.namespace().isEmpty()
                        || manifest.namespace().isEmpty());
    }

    /** Returns the first of the documents that {@linkplain #isSame is the same} object. */
    public static Optional<Document> find(List<Document> documents, Document object) {
        return documents.stream().filter(each -> isSame(each, object)).findFirst();
    }

    /** It compares what kubectl has recorded, because admission webhooks may change any field. Scaling records nothing. */
    private static boolean has(Document live, Document manifest) {
        boolean isRecorded = StoredObject.hasLastApplied(live);
        MapNode wanted = isRecorded ? manifest.root() : ServerSideApply.asStored(manifest.root());
        Document applied = isRecorded
                ? new Document(TrackingMarks.without(of(live)), "")
                : new StoredObject(live, StoredObject.isServerSideByKubectl(live) ? of(live) : wanted).over(wanted);
        String replicas = manifest.kind().equals("StatefulSet") ? Nodes.text(manifest.root(), "spec", "replicas") : "";
        return (replicas.isEmpty() || replicas.equals(Nodes.text(live.root(), "spec", "replicas")))
                && areEqual(
                        applied,
                        new Document(TrackingMarks.without(RolloutHold.removed(wanted)), "", manifest.namespace()));
    }

    /** Whether two manifests of one object differ at most in spelling, defaults, or a namespace that is left out. */
    public static boolean areEqual(Document one, Document other) {
        return Comparison.of(one, other).found().stream()
                .allMatch(difference -> difference.startsWith("metadata", "namespace"));
    }

    /** Returns the fields that the last client-side or server-side apply has set; all fields if the object records neither. */
    public static MapNode of(Document live) {
        return StoredObject.of(live).applied();
    }

    /** Returns the manifest that gives a live object back, without what the API server or a GitOps tool has added. */
    public static Document asManifest(Document live) {
        MapNode root = TrackingMarks.without(of(live)).with("status", null);
        MapNode metadata = (MapNode) Objects.requireNonNull(root.get("metadata"));
        for (String field : List.of("uid", "resourceVersion", "generation", "creationTimestamp", "managedFields")) {
            metadata = metadata.with(field, null);
        }
        return new Document(root.with("metadata", metadata), "", live.namespace());
    }

    /** Returns a live object as it would be if its last manifest had had another value in a field of its spec. */
    public static Document withSpec(Document live, String field, Node value) {
        MapNode root = live.root().withAt(value, "spec", field);
        if (StoredObject.hasLastApplied(live)) {
            String applied = YamlWriter.write(List.of(of(live).withAt(value, "spec", field)));
            root = root.withAt(ScalarNode.string(applied), "metadata", "annotations", ServerSideApply.LAST_APPLIED);
        }
        return new Document(root, "", live.namespace());
    }

    /** Whether only server-side apply knows the object's last manifest, so that a client-side one would remove no field. */
    public static boolean isServerSide(Document live) {
        return !StoredObject.hasLastApplied(live) && Nodes.find(of(live), "metadata", "uid") == null;
    }

    /** Whether the live object's last manifest is too large for client-side apply. */
    public static boolean isLarge(Document live) {
        return ServerSideApply.isNeeded(asManifest(live));
    }

    /** Whether the next client-side apply removes this field, unless its manifest has it. */
    public static boolean isLastApplied(Document live, String... path) {
        return StoredObject.hasLastApplied(live) && Nodes.find(of(live), path) != null;
    }
}
