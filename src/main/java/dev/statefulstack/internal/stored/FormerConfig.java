package dev.statefulstack.internal.stored;

import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Gives manifests the configuration files that their servers had when an older CLI began an operation. This version may generate other
 * files, which a major upgrade does not accept beside its image. They follow in a rolling update when the operation has finished.
 */
public final class FormerConfig {
    /** Those that a later version generates differently. */
    private static final List<String> POD_FIELDS =
            List.of("volumes", "terminationGracePeriodSeconds", "affinity", "topologySpreadConstraints");

    private FormerConfig() {}

    /**
     * Returns the manifests with the former files.
     *
     * @param baseline the live objects before the operation
     */
    public static List<Document> in(List<Document> manifests, List<Document> baseline) {
        List<Document> result = new ArrayList<>();
        for (Document manifest : manifests) {
            Document live = manifest.kind().equals("StatefulSet") && manifest.isGenerated()
                    ? find(baseline, manifest).orElse(null)
                    : null;
            if (live == null) {
                result.add(manifest);
                continue;
            }
            Document former = AppliedManifest.asManifest(live);
            for (String name : ConfigNames.ofVolume(new Workload(former).pod("volumes"))) {
                baseline.stream()
                        .filter(each -> each.kind().equals("ConfigMap")
                                && each.stackId().equals(live.stackId())
                                && each.name().equals(name))
                        .filter(each -> find(manifests, each).isEmpty()
                                && find(result, each).isEmpty())
                        .findFirst()
                        .ifPresent(each -> result.add(beside(
                                manifest, AppliedManifest.asManifest(each).root())));
            }
            MapNode root = manifest.root();
            for (String field : POD_FIELDS) {
                root = copy(former.root(), root, List.of("spec", "template", "spec", field));
            }
            for (String list : List.of("initContainers", "containers")) {
                String[] path = {"spec", "template", "spec", list};
                if (Nodes.find(root, path) != null) {
                    root = root.withAt(containers(Nodes.maps(former.root(), path), Nodes.maps(root, path)), path);
                }
            }
            result.add(beside(
                    manifest, copy(former.root(), root, List.of("spec", "template", "metadata", "annotations"))));
        }
        return result;
    }

    /** Returns the containers that existed before, with their former mounts, hooks and readiness probes, which name the files. */
    private static ListNode containers(List<MapNode> former, List<MapNode> next) {
        List<Node> all = new ArrayList<>();
        for (MapNode container : next) {
            MapNode old = Nodes.named(former, Nodes.text(container, "name"));
            if (old != null) {
                all.add(container
                        .withEntry("volumeMounts", old.get("volumeMounts"))
                        .withEntry("lifecycle", old.get("lifecycle"))
                        .withEntry("readinessProbe", old.get("readinessProbe")));
            }
        }
        return new ListNode(all);
    }

    private static Optional<Document> find(List<Document> documents, Document object) {
        return documents.stream()
                .filter(each -> AppliedManifest.isSame(each, object))
                .findFirst();
    }

    private static Document beside(Document manifest, MapNode root) {
        return new Document(root, manifest.origin(), manifest.namespace(), manifest.kustomized());
    }

    /** Returns the target with the source's value at the path. */
    private static MapNode copy(@Nullable Node source, MapNode target, List<String> path) {
        String key = path.getFirst();
        Node value = Nodes.find(source, key);
        return target.with(
                key,
                path.size() > 1 && target.get(key) instanceof MapNode inner
                        ? copy(value, inner, path.subList(1, path.size()))
                        : value);
    }
}
