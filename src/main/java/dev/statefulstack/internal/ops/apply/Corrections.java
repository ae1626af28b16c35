package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Combines the manifests of an unfinished operation with those of a later script. */
final class Corrections {
    private Corrections() {}

    /** Returns the script's manifests, and those of the operation that a partial script lacks. */
    static List<Document> over(List<Document> stored, List<Document> script) {
        Set<String> given = NumberedStepGroup.names(script);
        Set<String> kinds = script.stream().map(Document::kind).collect(Collectors.toSet());
        // A Job is named by its content, so the script's Jobs replace the stored ones.
        return Stream.concat(
                        script.stream(),
                        stored.stream()
                                .filter(each -> !given.contains(each.toString())
                                        && !(each.kind().equals("Job") && kinds.contains("Job"))))
                .toList();
    }

    static boolean changeImages(List<Document> stored, List<Document> script) {
        return !images(stored).equals(images(script));
    }

    private static Set<String> images(List<Document> manifests) {
        return Workload.statefulSetsIn(manifests).stream()
                .flatMap(set -> set.images().stream())
                .collect(Collectors.toSet());
    }

    /** Returns the stored manifests with the script's images, and its memory where that is more. A heap may not fit into less. */
    static List<Document> ofContainers(List<Document> stored, List<Document> script) {
        return stored.stream()
                .map(each -> AppliedManifest.find(script, each)
                        .filter(other -> Workload.templateOf(each.root()) != null
                                && !each.kind().equals("Job"))
                        .map(other -> new Document(corrected(each.root(), other.root()), "", each.namespace()))
                        .orElse(each))
                .toList();
    }

    private static MapNode corrected(MapNode stored, @Nullable Node script) {
        MapNode result = stored;
        for (MapNode.Entry entry : stored.entries()) {
            String key = entry.key().text();
            Node other = Nodes.find(script, key);
            if (entry.value() instanceof MapNode map) {
                result = result.with(key, corrected(map, other));
            } else if (key.equals("containers") || key.equals("initContainers")) {
                result = result.with(
                        key,
                        new ListNode(Nodes.maps(stored, key).stream()
                                .<Node>map(each ->
                                        corrected(each, Nodes.named(Nodes.maps(script, key), Nodes.text(each, "name"))))
                                .toList()));
            } else if (other != null
                    && (key.equals("image")
                            || (key.equals("memory")
                                    && Quantities.isMore(Nodes.text(other), Nodes.text(entry.value()))))) {
                result = result.with(key, other);
            }
        }
        return result;
    }
}
