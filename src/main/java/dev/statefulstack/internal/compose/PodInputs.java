package dev.statefulstack.internal.compose;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The content of the ConfigMaps and Secrets that pods read. */
final class PodInputs {
    private final Map<String, Map<String, byte[]>> configMaps = new HashMap<>();
    private final Map<String, Map<String, byte[]>> secrets;

    /** A file of a volume. */
    record Content(String base64, boolean isExecutable) {
        static Content of(byte[] bytes, boolean isExecutable) {
            return new Content(Base64.getEncoder().encodeToString(bytes), isExecutable);
        }

        byte[] bytes() {
            return Base64.getDecoder().decode(base64);
        }
    }

    /**
     * @param objects a later ConfigMap replaces an earlier one of its name
     * @param secrets by {@code NAMESPACE/NAME}
     */
    PodInputs(List<Document> objects, Map<String, Map<String, byte[]>> secrets) {
        this.secrets = secrets;
        for (Document each : objects) {
            if (each.kind().equals("ConfigMap")) {
                Map<String, byte[]> data = new TreeMap<>();
                Nodes.strings(each.root(), "data")
                        .forEach((key, text) -> data.put(key, text.getBytes(StandardCharsets.UTF_8)));
                Nodes.strings(each.root(), "binaryData")
                        .forEach((key, text) ->
                                data.put(key, Base64.getMimeDecoder().decode(text)));
                configMaps.put(each.namespace() + "/" + each.name(), data);
            }
        }
    }

    /** Returns the keys of the object that a reference names; null if it does not exist locally. */
    @Nullable
    Map<String, byte[]> data(String namespace, boolean isSecret, @Nullable Node reference) {
        String name = Nodes.text(reference, "name") + Nodes.text(reference, "secretName");
        return (isSecret ? secrets : configMaps).get(namespace + "/" + name);
    }

    /**
     * Returns the files of a volume by their paths; null for a volume that is no ConfigMap, Secret or projection.
     *
     * @param missing is told each source that does not exist locally
     */
    @Nullable
    SortedMap<String, Content> files(String namespace, MapNode volume, Consumer<String> missing) {
        Node projected = volume.get("projected");
        if (projected == null && volume.get("secret") == null && volume.get("configMap") == null) {
            return null;
        }
        SortedMap<String, Content> files = new TreeMap<>();
        for (MapNode source : projected == null ? List.of(volume) : Nodes.maps(projected, "sources")) {
            boolean isSecret = source.get("secret") != null;
            Node reference = source.get(isSecret ? "secret" : "configMap");
            Map<String, byte[]> data = data(namespace, isSecret, reference);
            if (reference == null || data == null) {
                if (!isOptional(reference)) {
                    missing.accept("the content of the volume " + Nodes.text(volume, "name"));
                }
                continue;
            }
            int mode = Nodes.integer(projected == null ? reference : projected, 0, "defaultMode");
            List<MapNode> items = Nodes.maps(reference, "items");
            if (items.isEmpty()) {
                data.forEach((key, bytes) -> files.put(key, Content.of(bytes, isExecutable(mode))));
            }
            for (MapNode item : items) {
                byte[] bytes = data.get(Nodes.text(item, "key"));
                if (bytes != null) {
                    files.put(
                            Nodes.text(item, "path"),
                            Content.of(bytes, isExecutable(Nodes.integer(item, mode, "mode"))));
                } else if (!isOptional(reference)) {
                    missing.accept(
                            "the file " + Nodes.text(item, "path") + " of the volume " + Nodes.text(volume, "name"));
                }
            }
        }
        return files;
    }

    static boolean isOptional(@Nullable Node reference) {
        return Nodes.text(reference, "optional").equals("true");
    }

    private static boolean isExecutable(int mode) {
        return (mode & 0b001_001_001) != 0;
    }
}
