package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.TrackingMarks;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A Secret with its values. Not a record, whose {@code toString} would show them. */
final class Secret {
    static final String OPAQUE = "Opaque";
    static final String TLS = "kubernetes.io/tls";

    /** The annotation of an unfinished rotation or renewal. It changes in one write with the values, and only those who may write these can forge it. */
    static final String PROGRESS = Labels.PREFIX + "rotation";

    private final String namespace;
    private final String name;
    private final String type;

    /** In Base64, so that binary values of other keys stay as they are. */
    private final SortedMap<String, String> data;

    private final @Nullable MapNode stored;
    private final String progress;

    private Secret(
            String namespace,
            String name,
            String type,
            SortedMap<String, String> data,
            @Nullable MapNode stored,
            String progress) {
        this.progress = progress;
        this.namespace = namespace;
        this.name = name;
        this.type = type;
        this.data = data;
        this.stored = stored;
    }

    static Secret empty(String namespace, String name, String type) {
        return new Secret(namespace, name, type, new TreeMap<>(), null, "");
    }

    /** @param namespace as the manifests name it, so empty for that of the context */
    static Secret stored(String namespace, Document document) {
        MapNode root = document.root();
        return new Secret(
                namespace,
                document.name(),
                Nodes.text(root, "type"),
                new TreeMap<>(Nodes.strings(root, "data")),
                root,
                Nodes.text(root, "metadata", "annotations", PROGRESS));
    }

    static String id(String namespace, String name) {
        return namespace.isEmpty() ? name : namespace + "/" + name;
    }

    String namespace() {
        return namespace;
    }

    String name() {
        return name;
    }

    /** The object as it was read from the cluster; null for a new Secret. */
    @Nullable
    MapNode stored() {
        return stored;
    }

    boolean has(String key) {
        return data.containsKey(key);
    }

    /** Empty where the key is missing. */
    String text(String key) {
        return decode(data.getOrDefault(key, ""));
    }

    static String decode(String base64) {
        return new String(Base64.getMimeDecoder().decode(base64), StandardCharsets.UTF_8);
    }

    Secret with(String key, String value) {
        return withEncoded(key, Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)));
    }

    Secret withCopy(String key, Secret original) {
        return withEncoded(key, original.data.getOrDefault(key, ""));
    }

    private Secret withEncoded(String key, String base64) {
        SortedMap<String, String> changed = new TreeMap<>(data);
        changed.put(key, base64);
        return new Secret(namespace, name, type, changed, stored, progress);
    }

    Secret without(String key) {
        SortedMap<String, String> changed = new TreeMap<>(data);
        changed.remove(key);
        return new Secret(namespace, name, type, changed, stored, progress);
    }

    /** Exchanges the values of two keys. */
    Secret swapping(String one, String other) {
        return withEncoded(one, data.getOrDefault(other, "")).withEncoded(other, data.getOrDefault(one, ""));
    }

    /** The annotation {@link #PROGRESS}; empty for none. */
    String progress() {
        return progress;
    }

    Secret withProgress(String text) {
        return new Secret(namespace, name, type, data, stored, text);
    }

    Map<String, String> data() {
        return new TreeMap<>(data);
    }

    /** All forms in which an error message could repeat a value. */
    Collection<String> values() {
        List<String> values = new ArrayList<>(data.values());
        data.keySet().forEach(key -> values.add(text(key)));
        return values;
    }

    boolean isImmutable() {
        return Nodes.text(stored, "immutable").equals("true");
    }

    /** Completes "the Secret is"; empty if this program may change it. */
    String whyReadOnly() {
        return isImmutable() ? "immutable" : manager().isEmpty() ? "" : "managed by " + manager();
    }

    /** The Certificate from which cert-manager renews it; empty for none. */
    String certManager() {
        return Nodes.text(stored, "metadata", "annotations", CertificateExpiry.CERT_MANAGER);
    }

    /** The controller that would undo a change of the stored Secret; empty for none. */
    String manager() {
        List<MapNode> owners = Nodes.maps(stored, "metadata", "ownerReferences");
        Map<String, String> marks = Nodes.strings(stored, "metadata", "annotations");
        marks.putAll(Nodes.strings(stored, "metadata", "labels"));
        if (!owners.isEmpty()) {
            return Nodes.text(owners.getFirst(), "kind") + " " + Nodes.text(owners.getFirst(), "name");
        }
        if (!certManager().isEmpty()) {
            return "cert-manager";
        }
        if (marks.containsKey(TrackingMarks.FLUX_NAME)) {
            return "Flux";
        }
        if (marks.containsKey(TrackingMarks.ARGO_ID)) {
            return "Argo CD";
        }
        return "Helm".equals(marks.get(Labels.MANAGED_BY)) ? "Helm" : "";
    }

    /** Without labels: tools prune by them, and nothing may delete a Secret that data depends on. */
    MapNode manifest() {
        List<MapNode.Entry> metadata = new ArrayList<>(List.of(entry("name", name)));
        if (!namespace.isEmpty()) {
            metadata.add(entry("namespace", namespace));
        }
        List<MapNode.Entry> values = new ArrayList<>();
        data.forEach((key, value) -> values.add(entry(key, value)));
        return new MapNode(List.of(
                entry("apiVersion", "v1"),
                entry("kind", "Secret"),
                new MapNode.Entry("metadata", new MapNode(metadata)),
                entry("type", type),
                new MapNode.Entry("data", new MapNode(values))));
    }

    private static MapNode.Entry entry(String key, String value) {
        return new MapNode.Entry(key, ScalarNode.string(value));
    }

    @Override
    public String toString() {
        return id(namespace, name);
    }
}
