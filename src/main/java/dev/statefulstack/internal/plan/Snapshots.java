package dev.statefulstack.internal.plan;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Recombines snapshots for {@code apply}, which plans some stacks from their operation records. */
public final class Snapshots {
    private Snapshots() {}

    /** Returns manifests with other documents. A file holds whole stacks if one of its documents passes the test. */
    public static Snapshot with(Snapshot manifests, List<Document> documents, Predicate<Document> isWhole) {
        Set<String> files = documents.stream()
                .filter(isWhole)
                .map(each -> each.root().position().file())
                .collect(Collectors.toSet());
        return manifests.with(documents).withWholeStacks(files::contains);
    }

    /** Returns a cluster that has exactly these objects. */
    public static Snapshot ofCluster(List<Document> objects) {
        return Snapshot.ofCluster(List.of()).with(objects);
    }

    /** Whether the manifests hold all objects of this one's stack. */
    public static boolean isWhole(Snapshot manifests, Document document) {
        return manifests.hasWholeStackOf(document);
    }
}
