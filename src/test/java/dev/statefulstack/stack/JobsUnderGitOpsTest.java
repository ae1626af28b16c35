package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.model.SyncWave;
import dev.statefulstack.kube.Manifests;
import dev.statefulstack.plan.Backup;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JobsUnderGitOpsTest {
    private static List<Map<String, String>> annotations(AnyStack stack, String kind) {
        return Manifests.read(stack.yaml()).all(kind).stream()
                .map(each -> each.get("metadata", "annotations").textEntries())
                .toList();
    }

    @Test
    void aSupersededJobLeavesArgoCdInSyncAndCanBePruned() {
        assertThat(annotations(
                        StatefulStack.kafka("kafka").namespace("shop").secure().topic("orders", 3), "Job"))
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each)
                        .containsEntry("argocd.argoproj.io/compare-options", "IgnoreExtraneous")
                        .doesNotContainKeys("argocd.argoproj.io/sync-options", "kustomize.toolkit.fluxcd.io/prune"));
    }

    @Test
    void fluxRecreatesAJobThatAnOverlayHasChangedUnlessTheUserForbidsIt() {
        String force = "kustomize.toolkit.fluxcd.io/force";
        var job = StatefulStack.job("migration").namespace("shop").image("migration:1.0.0");
        assertThat(annotations(job, "Job").getFirst()).containsEntry(force, "enabled");
        assertThat(annotations(job.annotation(force, "disabled"), "Job").getFirst())
                .containsEntry(force, "disabled");
    }

    @Test
    void aFailedCronJobBlocksNoRack() {
        var stack = StatefulStack.cassandra("ring")
                .namespace("shop")
                .racks("a", "b", "c")
                .syncWaves()
                .backup(Backup.toS3("s3://backups/shop", "s3"));
        assertThat(annotations(stack, "CronJob"))
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each).containsEntry(SyncWave.ANNOTATION, "3"));
    }
}
