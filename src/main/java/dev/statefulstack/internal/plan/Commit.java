package dev.statefulstack.internal.plan;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.plan.input.Git;
import java.nio.file.Path;
import java.util.List;

/** A directory of manifests in one commit, as a GitOps tool names it. */
public record Commit(String id, String directory) {
    /**
     * Reads the manifests from a clone, which fetches the commit from {@code origin} if it lacks it.
     *
     * @throws UnusableInputException if they cannot be read whole
     */
    public List<Document> manifests(Path clone) {
        // The id comes from the cluster, and git must not take it for an option or a refspec.
        if (!id.matches("[0-9a-f]{40}|[0-9a-f]{64}")) {
            throw new UnusableInputException("its source names no Git commit");
        }
        Snapshot snapshot = Snapshot.reading(() -> {
            new Git(clone).fetch(id);
            return Snapshot.ofRevision(clone, id + ":" + directory.replaceFirst("^(\\.?/|\\.$)+", ""));
        });
        if (snapshot.isTransformed()) {
            throw new UnusableInputException("Kustomize cannot build " + directory + " in " + this);
        }
        return snapshot.documents();
    }

    @Override
    public String toString() {
        return "commit " + id.substring(0, Math.min(8, id.length()));
    }
}
