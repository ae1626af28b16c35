package dev.statefulstack.internal.lint;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.kustomize.Rendering;
import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The findings of each Kubernetes cluster. A shared file is checked in each cluster, and its findings are reported once. */
public final class ClusterFindings {
    /** A shared object may be used in only some clusters, so these rules count only if they apply in all of them. */
    private static final List<String> NEEDED_BY_SOME = List.of("service-selects-nothing", "pdb-matches-nothing");

    /** The position identifies the object, whose name and namespace may differ between overlays. */
    private record Place(String id, Position position, String path) {
        static Place of(Finding finding) {
            // Generated and remote objects have no file of their own.
            boolean isTraced = finding.position().line() > 0
                    && !Rendering.isKustomization(finding.position().file());
            String path = isTraced ? finding.field() : finding.inAnyNamespace().path();
            return new Place(finding.id(), finding.position(), path);
        }
    }

    private final Map<String, List<Document>> byFolder = new LinkedHashMap<>();
    private final Map<Position, Document> documents = new LinkedHashMap<>();
    private final Map<Place, List<Finding>> findings = new LinkedHashMap<>();
    private final Map<Place, Integer> occurrences = new HashMap<>();
    private final Map<String, Integer> clustersOfFile = new HashMap<>();

    public void add(String folder, List<Document> cluster, List<Finding> found) {
        byFolder.put(folder, cluster);
        Set<String> files = new HashSet<>();
        for (Document document : cluster) {
            Position position = document.root().position();
            documents.putIfAbsent(position, document);
            files.add(position.file());
        }
        files.forEach(file -> clustersOfFile.merge(file, 1, Integer::sum));
        Map<Place, List<Finding>> here = new LinkedHashMap<>();
        for (Finding finding : found) {
            List<Finding> same = here.computeIfAbsent(Place.of(finding), each -> new ArrayList<>());
            // Another path is another copy of a base.
            if (same.isEmpty() || same.getFirst().path().equals(finding.path())) {
                same.add(finding);
            }
        }
        here.forEach((place, each) -> {
            findings.merge(place, each, (first, next) -> isWorse(next, first) ? next : first);
            occurrences.merge(place, 1, Integer::sum);
        });
    }

    private static boolean isWorse(List<Finding> one, List<Finding> other) {
        return one.getFirst().severity().compareTo(other.getFirst().severity()) < 0;
    }

    public List<Finding> findings() {
        List<Finding> all = new ArrayList<>();
        findings.forEach((place, found) -> {
            int clusters = clustersOfFile.getOrDefault(place.position().file(), 1);
            if (!NEEDED_BY_SOME.contains(place.id()) || occurrences.getOrDefault(place, 0) >= clusters) {
                all.addAll(found);
            }
        });
        return all;
    }

    /** Each manifest once. */
    public List<Document> documents() {
        return byFolder.size() == 1 ? byFolder.values().iterator().next() : List.copyOf(documents.values());
    }

    public Map<String, List<Document>> byFolder() {
        return byFolder;
    }
}
