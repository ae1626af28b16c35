package dev.statefulstack.internal.ops.backups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.plan.Backup;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A killed {@code backups} leaves nothing that Kubernetes does not collect. */
class ListJobOwnerTest {
    @Test
    void theJobOwnsItsConfigMap() {
        List<Document> documents = Snapshot.ofText(
                        "",
                        StatefulStack.etcd("etcd")
                                .namespace("shop")
                                .backup(Backup.toS3("s3://backups/shop", "s3"))
                                .yaml())
                .documents();
        Document cronJob = documents.stream()
                .filter(each -> each.kind().equals("CronJob"))
                .findFirst()
                .orElseThrow();

        MapNode scripts = ListJob.of(new Workload(cronJob), ListJob.Store.OWN, documents, "list")
                .configMapOf("42");

        assertThat(Nodes.maps(scripts, "metadata", "ownerReferences"))
                .extracting(owner -> Nodes.strings(owner))
                .containsExactly(Map.of("apiVersion", "batch/v1", "kind", "Job", "name", "list", "uid", "42"));
    }
}
