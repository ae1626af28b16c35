package dev.statefulstack.internal.manifest.kustomize;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.yaml.Source;
import dev.statefulstack.internal.text.yaml.YamlDocument;
import dev.statefulstack.internal.text.yaml.YamlReader;
import dev.statefulstack.tree.Position;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Gives each value of one build the position of its source: in the resource file or a patch file if the value is there, and
 * otherwise that of the nearest field in the resource file.
 */
final class Origins {
    /** Source: kustomize 5.8 api/resource/origin.go. */
    private static final String ANNOTATION = "config.kubernetes.io/origin";

    /** The fields that identify the items of a list, as for a strategic merge patch. */
    private static final List<String> MERGE_KEYS = List.of("mountPath", "name", "containerPort", "port");

    private final Kustomization built;
    private final InputFiles files;
    private final Workspace workspace;
    private final Map<String, List<MapNode>> patches = new HashMap<>();

    /** The objects of each resource file, by kind and name. */
    private final IdentityHashMap<Source, Map<String, List<MapNode>>> resources = new IdentityHashMap<>();

    Origins(Kustomization built, InputFiles files, Workspace workspace) {
        this.built = built;
        this.files = files;
        this.workspace = workspace;
        for (Kustomization each : built.withIncluded()) {
            each.patches.forEach(file -> index(file, patches));
        }
    }

    private Map<String, List<MapNode>> index(Source file, Map<String, List<MapNode>> index) {
        for (YamlDocument document : files.parsed(file).documents()) {
            boolean isList = Nodes.text(document.root(), "kind").endsWith("List");
            for (MapNode object : isList ? Nodes.maps(document.root(), "items") : List.of(document.root())) {
                index.computeIfAbsent(key(object), key -> new ArrayList<>()).add(object);
            }
        }
        return index;
    }

    private static String key(MapNode object) {
        return Nodes.text(object, "kind") + " " + name(object);
    }

    private static String name(MapNode object) {
        return Nodes.text(object, "metadata", "name");
    }

    /** Returns the object with source positions, and without the origin annotation. */
    MapNode traced(MapNode object) {
        byte[] annotation =
                Nodes.text(object, "metadata", "annotations", ANNOTATION).getBytes(StandardCharsets.UTF_8);
        List<YamlDocument> parsed = YamlReader.read("", annotation).documents();
        MapNode origin = parsed.isEmpty() ? null : parsed.getFirst().root();
        Source file = workspace.source(Nodes.text(origin, "path"));
        MapNode source = file == null ? null : source(object, file);
        List<Node> sources = new ArrayList<>();
        if (source != null) {
            sources.add(source);
            sources.addAll(patches.getOrDefault(key(source), List.of()));
        }
        Position position = source == null
                ? generator(object, workspace.source(Nodes.text(origin, "configuredIn")))
                : source.position();
        return tracedMap(withoutOrigin(object), sources, position);
    }

    /** Prefixes and suffixes keep the original name as a part of the new one. */
    private @Nullable MapNode source(MapNode object, Source file) {
        Map<String, List<MapNode>> index = resources.computeIfAbsent(file, each -> index(each, new HashMap<>()));
        List<MapNode> candidates = index.get(key(object));
        if (candidates == null) {
            candidates = index.values().stream()
                    .flatMap(List::stream)
                    .filter(each -> Nodes.text(each, "kind").equals(Nodes.text(object, "kind")))
                    .toList();
        }
        MapNode best = null;
        for (MapNode candidate : candidates) {
            if (best == null || likeness(candidate, object) > likeness(best, object)) {
                best = candidate;
            }
        }
        return best;
    }

    private static int likeness(MapNode source, MapNode object) {
        boolean sameNamespace =
                Nodes.text(source, "metadata", "namespace").equals(Nodes.text(object, "metadata", "namespace"));
        return (name(object).contains(name(source)) ? 2 * name(source).length() : 0) + (sameNamespace ? 1 : 0);
    }

    /** Returns the entry that generates a ConfigMap or Secret, or else the kustomization. */
    private Position generator(MapNode object, @Nullable Source file) {
        List<YamlDocument> documents =
                files.parsed(file == null ? built.file : file).documents();
        MapNode root = documents.isEmpty() ? built.root : documents.getFirst().root();
        String field = Nodes.text(object, "kind").equals("Secret") ? "secretGenerator" : "configMapGenerator";
        Node best = root;
        for (Node entry : KustomizeReferences.values(root, field)) {
            String name = Nodes.text(entry, "name");
            if (name(object).contains(name)
                    && name.length() > Nodes.text(best, "name").length()) {
                best = entry;
            }
        }
        return best.position();
    }

    private static MapNode withoutOrigin(MapNode object) {
        if (!(object.get("metadata") instanceof MapNode metadata)
                || !(metadata.get("annotations") instanceof MapNode annotations)) {
            return object;
        }
        MapNode rest = annotations.with(ANNOTATION, null);
        return object.with(
                "metadata", metadata.with("annotations", rest.entries().isEmpty() ? null : rest));
    }

    /** @param sources the same field in the resource file and in the patches, where they have it */
    private static Node traced(Node node, List<Node> sources, Position parent) {
        Position position = sources.isEmpty() ? parent : sources.getFirst().position();
        if (node instanceof MapNode map) {
            return tracedMap(map, sources, position);
        }
        if (node instanceof ListNode list) {
            return tracedList(list, sources, position);
        }
        ScalarNode scalar = (ScalarNode) node;
        for (Node source : sources) {
            if (source instanceof ScalarNode same
                    && same.kind() == scalar.kind()
                    && same.text().equals(scalar.text())) {
                return new ScalarNode(same.kind(), same.text(), same.position(), scalar.spelling(), same.indent());
            }
        }
        return new ScalarNode(scalar.kind(), scalar.text(), position, scalar.spelling());
    }

    private static MapNode tracedMap(MapNode map, List<Node> sources, Position position) {
        Map<String, List<MapNode.Entry>> byKey = new HashMap<>();
        for (Node source : sources) {
            for (MapNode.Entry entry : source instanceof MapNode each ? each.entries() : List.<MapNode.Entry>of()) {
                byKey.computeIfAbsent(entry.key().text(), key -> new ArrayList<>())
                        .add(entry);
            }
        }
        List<MapNode.Entry> entries = new ArrayList<>();
        for (MapNode.Entry entry : map.entries()) {
            List<MapNode.Entry> same = byKey.getOrDefault(entry.key().text(), List.of());
            List<Node> keys = same.stream().<Node>map(MapNode.Entry::key).toList();
            List<Node> values = same.stream().map(MapNode.Entry::value).toList();
            entries.add(new MapNode.Entry(
                    (ScalarNode) traced(entry.key(), keys, position), traced(entry.value(), values, position)));
        }
        return new MapNode(entries, position);
    }

    private static ListNode tracedList(ListNode list, List<Node> sources, Position position) {
        Map<String, List<Node>> byIdentity = new HashMap<>();
        for (Node source : sources) {
            List<Node> items = source instanceof ListNode each ? each.items() : List.of();
            for (int i = 0; i < items.size(); i++) {
                byIdentity
                        .computeIfAbsent(identity(items.get(i), i), key -> new ArrayList<>())
                        .add(items.get(i));
            }
        }
        List<Node> items = new ArrayList<>();
        for (Node item : list.items()) {
            items.add(traced(item, byIdentity.getOrDefault(identity(item, items.size()), List.of()), position));
        }
        return new ListNode(items, position);
    }

    private static String identity(Node item, int index) {
        if (item instanceof ScalarNode scalar) {
            return "value " + scalar.text();
        }
        for (String key : MERGE_KEYS) {
            if (!Nodes.text(item, key).isEmpty()) {
                return key + " " + Nodes.text(item, key);
            }
        }
        return "index " + index;
    }
}
