package dev.statefulstack.internal.plan.diff;

import static dev.statefulstack.internal.manifest.ServerSideApply.LAST_APPLIED;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.TrackingMarks;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.yaml.ParsedFile;
import dev.statefulstack.internal.text.yaml.YamlDocument;
import dev.statefulstack.internal.text.yaml.YamlReader;
import dev.statefulstack.tree.Position;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An object as the API server stores it, with defaults, a status and the fields of other managers.
 *
 * @param applied the last applied manifest if the object records it; otherwise the object itself
 */
public record StoredObject(Document document, MapNode applied) {
    /** The field manager of kubectl's server-side apply. */
    private static final String KUBECTL = "kubectl";

    /** Owns only the annotation. Source: kubernetes/kubectl pkg/cmd/apply/apply.go, saveLastApplyAnnotationIfNecessary. */
    private static final String ANNOTATION_KEEPER = "kubectl-last-applied";

    private static final ParseCache APPLIED = new ParseCache(json -> {
        ParsedFile parsed = YamlReader.read(LAST_APPLIED, json.getBytes(StandardCharsets.UTF_8));
        return parsed.problems().isEmpty()
                ? parsed.documents().stream().map(YamlDocument::root).toList()
                : List.of();
    });

    public static StoredObject of(Document document) {
        MapNode root = document.root();
        List<MapNode> last = APPLIED.parse(Nodes.text(root, "metadata", "annotations", LAST_APPLIED));
        if (!last.isEmpty()) {
            return new StoredObject(document, last.getFirst());
        }
        return new StoredObject(
                document,
                lastServerSideApply(document)
                        .map(manager -> manager.get("fieldsV1") instanceof MapNode fields
                                ? withIdentity(root, (MapNode) owned(root, fields))
                                : root)
                        .orElse(root));
    }

    /** The API server sorts the managers by the time of their last change. */
    private static Optional<MapNode> lastServerSideApply(Document document) {
        return Nodes.maps(document.root(), "metadata", "managedFields").reversed().stream()
                .filter(manager -> Nodes.text(manager, "operation").equals("Apply")
                        && Nodes.text(manager, "subresource").isEmpty()
                        && !Nodes.text(manager, "manager").equals(ANNOTATION_KEEPER))
                .findFirst();
    }

    /** Whether the last server-side apply of the object was kubectl's. */
    public static boolean isServerSideByKubectl(Document document) {
        return lastServerSideApply(document)
                .filter(manager -> Nodes.text(manager, "manager").equals(KUBECTL))
                .isPresent();
    }

    /** Whether {@code kubectl apply} finds what it applied last, and so removes fields that a new manifest leaves out. */
    public static boolean hasLastApplied(Document document) {
        return Nodes.find(document.root(), "metadata", "annotations", LAST_APPLIED) != null;
    }

    /** Whether the object comes from the API server, which gives each object a UID. */
    public static boolean isStored(Document document) {
        return !document.uid().isEmpty();
    }

    /**
     * The object without the fields that neither the last applied manifest nor the new one sets, since an apply does not touch
     * them. The marks of Argo CD and Flux are no part of a manifest. It has no source positions, because there is no file to open.
     */
    public Document over(@Nullable MapNode now) {
        return new Document(named(document.root(), TrackingMarks.without(applied), now), "", document.namespace());
    }

    // ---- the fields that manifests set

    private static MapNode named(MapNode stored, @Nullable Node applied, @Nullable Node now) {
        List<MapNode.Entry> kept = new ArrayList<>();
        for (MapNode.Entry entry : stored.entries()) {
            String key = entry.key().text();
            Node old = applied instanceof MapNode map ? map.get(key) : null;
            Node fresh = now instanceof MapNode map ? map.get(key) : null;
            // Comparisons ignore this annotation, but rules may check that it exists.
            if (old != null || fresh != null || key.equals(LAST_APPLIED)) {
                kept.add(new MapNode.Entry(entry.key(), named(key, entry.value(), old, fresh)));
            }
        }
        return new MapNode(kept);
    }

    private static Node named(String key, Node stored, @Nullable Node applied, @Nullable Node now) {
        if (stored instanceof MapNode map) {
            return named(map, applied, now);
        }
        if (!(stored instanceof ListNode list)) {
            return stored instanceof ScalarNode scalar
                    ? new ScalarNode(scalar.kind(), scalar.text(), Position.NONE, scalar.spelling())
                    : stored;
        }
        Map<String, Node> names = Comparison.byName(key, list);
        List<Node> items = new ArrayList<>();
        if (names == null) {
            for (int i = 0; i < list.items().size(); i++) {
                Node old = sameItem(list, applied, i);
                Node fresh = sameItem(list, now, i);
                Node item = list.items().get(i);
                boolean isWhole = old == null && fresh == null;
                items.add(named(key, item, isWhole ? item : old, fresh));
            }
        } else {
            names.forEach((name, item) -> {
                Node old = item(key, applied, name);
                Node fresh = item(key, now, name);
                if (old != null || fresh != null) {
                    items.add(named(key, item, old, fresh));
                }
            });
        }
        return new ListNode(items);
    }

    /** Items without names are the same only in lists of the same length. */
    private static @Nullable Node sameItem(ListNode list, @Nullable Node other, int i) {
        return other instanceof ListNode items
                        && items.items().size() == list.items().size()
                ? items.items().get(i)
                : null;
    }

    private static @Nullable Node item(String key, @Nullable Node list, String name) {
        Map<String, Node> names = list instanceof ListNode items ? Comparison.byName(key, items) : null;
        return names == null ? null : names.get(name);
    }

    // ---- what a server-side apply owns

    /** Every manifest has the fields that name its object, but no manager owns them. */
    private static MapNode withIdentity(MapNode stored, MapNode owned) {
        MapNode metadata = owned.get("metadata") instanceof MapNode map ? map : new MapNode(List.of());
        for (String field : List.of("name", "namespace")) {
            metadata = metadata.withEntry(field, Nodes.find(stored, "metadata", field));
        }
        return owned.withEntry("apiVersion", stored.get("apiVersion"))
                .withEntry("kind", stored.get("kind"))
                .withEntry("metadata", metadata);
    }

    /** Source: sigs.k8s.io/structured-merge-diff, fieldpath/serialize.go and serialize-pe.go. */
    private static Node owned(Node stored, MapNode fields) {
        if (stored instanceof MapNode map && !fields.entries().isEmpty()) {
            List<MapNode.Entry> kept = new ArrayList<>();
            for (MapNode.Entry entry : map.entries()) {
                if (fields.get("f:" + entry.key().text()) instanceof MapNode inner) {
                    kept.add(new MapNode.Entry(entry.key(), owned(entry.value(), inner)));
                }
            }
            return new MapNode(kept, map.position());
        }
        if (stored instanceof ListNode list && !fields.entries().isEmpty()) {
            List<Node> kept = new ArrayList<>();
            for (Node item : list.items()) {
                for (MapNode.Entry field : fields.entries()) {
                    if (field.value() instanceof MapNode inner
                            && isItem(item, field.key().text())) {
                        kept.add(owned(item, inner));
                    }
                }
            }
            return new ListNode(kept, list.position());
        }
        return stored;
    }

    /** @param field {@code k:{"name":"db"}} or {@code v:"a value"} */
    private static boolean isItem(Node item, String field) {
        ParsedFile key = YamlReader.read(
                field, ("item: " + field.substring(Math.min(2, field.length()))).getBytes(StandardCharsets.UTF_8));
        Node wanted = key.documents().isEmpty()
                ? null
                : key.documents().getFirst().root().get("item");
        if (wanted instanceof MapNode keys && item instanceof MapNode map) {
            return keys.entries().stream()
                    .allMatch(each -> isSame(each.value(), map.get(each.key().text())));
        }
        return isSame(wanted, item);
    }

    private static boolean isSame(@Nullable Node one, @Nullable Node other) {
        return one instanceof ScalarNode a
                && other instanceof ScalarNode b
                && a.text().equals(b.text());
    }
}
