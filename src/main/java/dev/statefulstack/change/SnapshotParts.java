package dev.statefulstack.change;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.analysis.input.VersionFiles;
import dev.statefulstack.internal.model.manifest.Document;
import java.util.function.Predicate;

/** Splits manifests between clusters, where only the caller knows which file is for which. */
@Internal
public final class SnapshotParts {
    private SnapshotParts() {}

    /** Returns the part with these manifests. It keeps all skipped files, which may belong to any cluster. */
    public static Snapshot of(Snapshot all, Predicate<Document> isIncluded) {
        return all.only(new VersionFiles.Content(
                all.documents().stream().filter(isIncluded).toList(), all.skippedFiles()));
    }
}
