package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Runs one system's checks on third-party manifests. They see only that system's workloads, and one release in one
 * namespace of one directory at a time, because the input may contain several clusters of the system.
 */
public final class ForProduct implements ManifestCheck {
    /** The label that identifies a chart's release. Source: Kubernetes documentation, recommended labels. */
    private static final String INSTANCE = "app.kubernetes.io/instance";

    private final Predicate<MapNode> recognised;
    private final Supplier<List<ManifestCheck>> checks;

    /**
     * Wraps the checks of a system.
     *
     * @param recognised whether a container runs the system, from an image that the checks support
     * @param checks created on demand, because loading them slows down startup
     */
    public ForProduct(Predicate<MapNode> recognised, Supplier<List<ManifestCheck>> checks) {
        this.recognised = recognised;
        this.checks = checks;
    }

    /** Returns a check that also runs other checks, on the images of another family. */
    public ManifestCheck and(Predicate<MapNode> family, Supplier<List<ManifestCheck>> ofFamily) {
        List<ManifestCheck> both = List.of(this, new ForProduct(family, ofFamily));
        return new ManifestCheck() {
            @Override
            public List<Rule> rules() {
                return both.stream().flatMap(each -> each.rules().stream()).toList();
            }

            @Override
            public void check(Inventory all) {
                both.forEach(each -> each.check(all));
            }
        };
    }

    @Override
    public List<Rule> rules() {
        List<Rule> rules = new ArrayList<>();
        for (ManifestCheck check : checks.get()) {
            rules.addAll(check.rules());
        }
        return rules;
    }

    @Override
    public void check(Inventory all) {
        Map<String, List<Document>> clusters = new LinkedHashMap<>();
        for (Workload workload : all.workloads()) {
            if (workload.containers().stream().anyMatch(recognised)) {
                add(workload.document(), workload.template(), clusters);
            }
        }
        if (clusters.isEmpty()) {
            return;
        }
        Map<String, List<Document>> others = new LinkedHashMap<>();
        for (Document document : all.documents()) {
            if (Workload.templateOf(document.root()) == null) {
                add(document, document.root(), others);
            }
        }
        for (Map.Entry<String, List<Document>> cluster : clusters.entrySet()) {
            String place = cluster.getKey();
            List<Document> together = new ArrayList<>(cluster.getValue());
            together.addAll(others.getOrDefault(place, List.of()));
            String unlabelled = place.substring(0, place.lastIndexOf(' ') + 1);
            if (!unlabelled.equals(place)) {
                together.addAll(others.getOrDefault(unlabelled, List.of()));
            }
            Inventory one = new Inventory(together, all.version());
            for (ManifestCheck check : checks.get()) {
                check.check(one);
            }
        }
    }

    /** @param labelled the object or pod template whose labels name the release */
    private static void add(Document document, MapNode labelled, Map<String, List<Document>> to) {
        String release = Nodes.text(labelled, "metadata", "labels", INSTANCE);
        String place = folder(document) + " " + document.namespace() + " " + release;
        to.computeIfAbsent(place, p -> new ArrayList<>()).add(document);
    }

    private static String folder(Document document) {
        String file = document.root().position().file();
        return file.substring(0, file.lastIndexOf('/') + 1);
    }
}
