package dev.statefulstack.internal.plan;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.plan.input.VersionFiles;
import java.util.function.Predicate;

/** Splits manifests between clusters, where only the caller knows which file is for which. */
public final class SnapshotParts {
    private SnapshotParts() {}

    /** Returns the part with these manifests. It keeps all skipped files, which may belong to any cluster. */
    public static Snapshot of(Snapshot all, Predicate<Document> isIncluded) {
        return all.only(new VersionFiles.Content(
                all.documents().stream().filter(isIncluded).toList(), all.skippedFiles()));
    }
}
