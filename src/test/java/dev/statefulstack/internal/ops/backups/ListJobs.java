package dev.statefulstack.internal.ops.backups;

import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;

/** Gives tests of other packages the Jobs that read a backup store. */
public final class ListJobs {
    private ListJobs() {}

    /** Returns one for each workload that can read a store. */
    public static List<MapNode> of(List<Document> documents) {
        return Workload.in(documents).stream()
                .filter(each ->
                        BackupJobs.restores(each) || BackupJobs.purpose(each).equals(BackupPaths.BACKUP))
                .map(each -> ListJob.of(
                                each,
                                BackupJobs.restores(each) ? ListJob.Store.SOURCE : ListJob.Store.OWN,
                                documents,
                                "list-" + each.name())
                        .job())
                .toList();
    }
}
