package dev.statefulstack.internal.manifest.kustomize;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The fields through which Kustomize loads a file or a folder. Each of them also accepts a URL.
 *
 * <p>Source: kustomize 5.8 api/types/kustomization.go, and the callers of FileLoader.Load and FileLoader.New.
 */
final class KustomizeReferences {
    enum Kind {
        /** A manifest or a kustomization. */
        RESOURCE,
        PATCH,
        /** The configuration of a generator, transformer or validator: inline, a file or a kustomization. */
        PLUGIN,
        /** Any other file. */
        DATA
    }

    /** @param text the path, the URL, or an inline plugin */
    record Reference(Kind kind, String text, Node node) {
        /** Source: kustomize 5.8 api/internal/git/repospec.go extractHost, api/internal/loader/fileloader.go. */
        boolean isRemote() {
            return REMOTE.matcher(text).lookingAt();
        }
    }

    private static final Pattern REMOTE =
            Pattern.compile("(?i)git::|[a-z][a-z0-9+.-]*://|https?:|[a-z][a-z0-9-]*@|github\\.com[/:]");

    private final List<Reference> found = new ArrayList<>();

    private KustomizeReferences() {}

    static List<Reference> ofKustomization(MapNode root) {
        KustomizeReferences all = new KustomizeReferences();
        all.add(Kind.RESOURCE, root, "resources", "bases", "components");
        all.add(Kind.PATCH, root, "patchesStrategicMerge", "patches.path", "patchesJson6902.path");
        all.add(Kind.PLUGIN, root, "generators", "transformers", "validators");
        all.add(Kind.DATA, root, "crds", "configurations", "openapi.path", "replacements.path");
        all.add(Kind.DATA, root, "helmCharts.valuesFile", "helmCharts.additionalValuesFiles");
        for (String generator : List.of("configMapGenerator", "secretGenerator")) {
            all.add(Kind.DATA, root, generator + ".files", generator + ".envs", generator + ".env");
        }
        return all.found;
    }

    /** Of the configuration of a generator or transformer. */
    static List<Reference> ofPlugin(MapNode root) {
        KustomizeReferences all = new KustomizeReferences();
        all.add(Kind.PATCH, root, "path", "paths");
        all.add(Kind.DATA, root, "files", "envs", "env", "replacements.path", "targetFilePath");
        return all.found;
    }

    private void add(Kind kind, MapNode root, String... fields) {
        for (String field : fields) {
            for (Node node : values(root, field)) {
                String text = Nodes.text(node);
                boolean isInline = kind == Kind.PATCH && (text.contains("\n") || text.startsWith("{"));
                // A generator's file may be preceded by its key.
                String path = field.endsWith("files") ? text.substring(text.indexOf('=') + 1) : text;
                if (!path.isEmpty() && !isInline) {
                    found.add(new Reference(kind, path, node));
                }
            }
        }
    }

    /** Returns the values of a dotted field, through lists. Kustomize decodes keys as Go's JSON does: in any case. */
    static List<Node> values(Node from, String field) {
        List<Node> nodes = List.of(from);
        for (String key : field.split("\\.", -1)) {
            List<Node> next = new ArrayList<>();
            for (Node node : nodes) {
                for (MapNode.Entry entry : node instanceof MapNode map ? map.entries() : List.<MapNode.Entry>of()) {
                    if (entry.key().text().equalsIgnoreCase(key)) {
                        next.addAll(entry.value() instanceof ListNode list ? list.items() : List.of(entry.value()));
                    }
                }
            }
            next.removeIf(node -> node instanceof ScalarNode scalar && scalar.kind() == ScalarNode.Kind.NULL);
            nodes = next;
        }
        return nodes;
    }
}
