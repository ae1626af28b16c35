package dev.statefulstack.internal.ops.gitops;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Pruning;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.plan.Commit;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Tells whether reconcilers would leave applied manifests as they are. It reads their commits from a local clone, and throws an {@code UnusableInputException} if it cannot. */
public final class GitComparison {
    private final Cluster cluster;
    private final List<Document> manifests;
    private final Path clone;
    private final Map<Commit, List<Document>> commits = new HashMap<>();

    /** The clone is that of the manifests' file or directory, or else of the working directory. */
    public GitComparison(Cluster cluster, Snapshot manifests) {
        this.cluster = cluster;
        this.manifests = manifests.documents();
        clone = cloneOf(new File(manifests.name()).getAbsoluteFile());
    }

    private static Path cloneOf(File input) {
        for (File each = input; each != null && each.exists(); each = each.getParentFile()) {
            if (new File(each, ".git").exists()) {
                return each.toPath();
            }
        }
        return Path.of(".");
    }

    private List<Document> read(Commit commit) {
        return commits.computeIfAbsent(commit, each -> each.manifests(clone));
    }

    /** Whether Kustomize builds these objects in the commit, while the manifests are only its input. */
    public boolean lacksOverlay(Commit commit) {
        Set<String> plain = manifests.stream()
                .filter(each -> each.kustomized() == null)
                .map(Document::key)
                .collect(Collectors.toSet());
        return read(commit).stream().anyMatch(each -> each.kustomized() != null && plain.contains(each.key()));
    }

    /** Returns the first thing that a sync of these commits would undo; empty for none. Secrets are encrypted in Git, or are not there. */
    public Optional<String> difference(List<Commit> current) {
        Set<String> stacks = manifests.stream().map(Document::stackId).collect(Collectors.toSet());
        Map<String, List<Document>> inGit = current.stream()
                .flatMap(commit -> read(commit).stream())
                .collect(Collectors.groupingBy(Document::name, TreeMap::new, Collectors.toCollection(ArrayList::new)));
        // A Service may differ only in its record of the calls, which says less than the workload.
        for (Document manifest : manifests.stream()
                .sorted(Comparator.comparing(each -> each.kind().equals("Service")))
                .toList()) {
            List<Document> named = inGit.getOrDefault(manifest.name(), new ArrayList<>());
            List<Document> same = named.stream()
                    .filter(each -> AppliedManifest.isSame(each, manifest))
                    .toList();
            named.removeAll(same);
            if (!manifest.kind().equals("Secret")
                    && (same.isEmpty() || !same.stream().allMatch(each -> isEqual(each, manifest)))) {
                return Optional.of((same.isEmpty() ? "lacks " : "has another version of ") + manifest);
            }
        }
        // The manifests may be a part of a stack. So an object that only Git has counts if the cluster lacks it too.
        List<Document> others = inGit.values().stream()
                .flatMap(List::stream)
                .filter(each -> each.isGenerated() && stacks.contains(each.stackId()))
                .toList();
        Set<String> live = cluster.live(others).stream().map(Document::key).collect(Collectors.toSet());
        return others.stream()
                .filter(each -> !live.contains(each.key()))
                .map(each -> "still has " + each)
                .findFirst();
    }

    /** A chart has one more annotation than the stacks that it was generated from. A sync that adds it undoes nothing. */
    private static boolean isEqual(Document inGit, Document manifest) {
        return AppliedManifest.areEqual(
                inGit,
                Pruning.isExemptInHelm(inGit)
                        ? new Document(Pruning.inChart(manifest), "", manifest.namespace())
                        : manifest);
    }
}
