package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.TextScan;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Tells which objects need server-side apply. Client-side apply copies an object's JSON into an annotation, and the API server limits
 * the size of all annotations. Source: kubernetes/apimachinery pkg/api/validation/objectmeta.go.
 */
public final class ServerSideApply {
    /** Source: Kubernetes documentation, declarative management of objects, how apply calculates differences. */
    public static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    public static final int ANNOTATION_BYTES = 1 << 18;

    /**
     * Like client-side apply, these overwrite what others have changed. The field manager must remain kubectl's default: only for that
     * one does the API server drop the annotation of an object that has outgrown it.
     */
    public static final List<String> OPTIONS = List.of("--server-side", "--force-conflicts");

    /** Room for what the manifest lacks: its namespace, a rollout's hold, and the annotations of controllers and GitOps tools. */
    private static final int RESERVE = 4096;

    private static final TextScan<Long> QUOTED_BYTES = new TextScan<>((_, text) -> quotedBytes(text));

    private ServerSideApply() {}

    /** Whether client-side apply of the manifest could exceed the limit. */
    public static boolean isNeeded(Document manifest) {
        int limit = ANNOTATION_BYTES - RESERVE;
        // Nearly all objects fit even if each character is escaped, and is in an annotation too. Those need no exact
        // count.
        long most = LAST_APPLIED.length() + 2 * jsonBytes(manifest.root(), text -> 2 + 6L * text.length());
        return most > limit && annotationBytes(manifest) > limit;
    }

    /** Returns the size of the annotations after a client-side apply. The manifest's own count twice, because the JSON has them too. */
    public static long annotationBytes(Document manifest) {
        MapNode root = manifest.root();
        long own = 0;
        if (Nodes.find(root, "metadata", "annotations") instanceof MapNode annotations) {
            root = root.withAt(annotations.with(LAST_APPLIED, null), "metadata", "annotations");
            for (Map.Entry<String, String> each :
                    Nodes.strings(root, "metadata", "annotations").entrySet()) {
                own += (each.getKey() + each.getValue()).getBytes(StandardCharsets.UTF_8).length;
            }
        }
        return own + LAST_APPLIED.length() + jsonBytes(root, text -> QUOTED_BYTES.of("", text));
    }

    /**
     * Returns the manifest with a Secret's {@code stringData} in its {@code data}. The API server stores only that field, so
     * server-side apply could not remove a key of the other.
     */
    public static MapNode asStored(MapNode manifest) {
        if (!Nodes.text(manifest, "kind").equals("Secret") || !(manifest.get("stringData") instanceof MapNode plain)) {
            return manifest;
        }
        MapNode data = manifest.get("data") instanceof MapNode map ? map : new MapNode(List.of());
        for (MapNode.Entry entry : plain.entries()) {
            byte[] value = Nodes.text(entry.value()).getBytes(StandardCharsets.UTF_8);
            data = data.withEntry(
                    entry.key().text(), ScalarNode.string(Base64.getEncoder().encodeToString(value)));
        }
        return manifest.with("stringData", null).withEntry("data", data);
    }

    private static long jsonBytes(Node node, ToLongFunction<String> quoted) {
        return switch (node) {
            case MapNode map -> {
                long bytes = enclosed(map.entries().size());
                for (MapNode.Entry entry : map.entries()) {
                    bytes += quoted.applyAsLong(entry.key().text()) + 1 + jsonBytes(entry.value(), quoted);
                }
                yield bytes;
            }
            case ListNode list -> {
                long bytes = enclosed(list.items().size());
                for (Node item : list.items()) {
                    bytes += jsonBytes(item, quoted);
                }
                yield bytes;
            }
            case ScalarNode scalar ->
                scalar.kind() == ScalarNode.Kind.STRING
                        ? quoted.applyAsLong(scalar.text())
                        : scalar.text().length();
        };
    }

    /** Two brackets, and the commas between the items. */
    private static int enclosed(int items) {
        return 2 + Math.max(0, items - 1);
    }

    /** Go also escapes the characters of HTML. Source: golang/go src/encoding/json/encode.go, appendString. */
    private static long quotedBytes(String text) {
        long bytes = 2;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            bytes += switch (c) {
                case '"', '\\', '\n', '\r', '\t' -> 2;
                case '<', '>', '&', 0x2028, 0x2029 -> 6;
                default -> c < ' ' ? 6 : c < 0x80 ? 1 : (c < 0x800 || Character.isSurrogate(c)) ? 2 : 3;
            };
        }
        return bytes;
    }
}
