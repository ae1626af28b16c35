package dev.statefulstack.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The layout of the text and Markdown reports. */
class ReportTest {
    private static final CassandraStack RACKS = StatefulStack.cassandra("db")
            .namespace("prod")
            .replicas(6)
            .racks("r1", "r2", "r3")
            .memory("8Gi");

    private static Change between(String old, String now) {
        return Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now));
    }

    private static Change moreMemory() {
        return between(RACKS.yaml(), RACKS.memory("12Gi").yaml());
    }

    private static Change row(String name) {
        Path folder = CatalogueFiles.folder(name);
        return Changes.between(folder.resolve("old.yaml"), folder.resolve("new.yaml"));
    }

    private static String overview(Change change) {
        return change.text().split("\n\n", -1)[1];
    }

    @Test
    void theSummaryAndTheOverviewPrecedeTheStepsAndTheDetails() {
        assertThat(moreMemory().text())
                .startsWith(
                        "In namespace prod:\n~ db  memory 8Gi -> 12Gi; restarts 6 pods\n\n"
                                + "This change can be applied in 4 steps. Review 1 risk first.\n  At risk: StatefulSet prod/db-dc1-r1, spec.template: ")
                .containsSubsequence(
                        " [sets-roll-together]\n",
                        "  Rolling restarts: prod/db-dc1-r1 (2 pods), prod/db-dc1-r2 (2 pods), prod/db-dc1-r3 (2 pods)\n",
                        "\nWhat to do:\n1. ",
                        "\n\nDetails:\nStatefulSet prod/db-dc1-r1\n")
                .endsWith("\n\n1 at risk, 3 rolls 6 pods\n");
    }

    @Test
    void markdownHasTheSameOrder() {
        assertThat(Change.markdown(Map.of("prod", moreMemory())))
                .containsSubsequence(
                        "### prod: ",
                        "**This change can be applied in 4 steps. Review 1 risk first.**",
                        "- Rolling restarts: prod/db-dc1-r1",
                        "| **at risk** |",
                        "What to do: 4 steps",
                        "Everything that changes")
                .containsOnlyOnce("any change to the pod template");
    }

    @Test
    void explanationsAndEqualChangesArePrintedOnce() {
        Change change = moreMemory();
        assertThat(change.text())
                .containsOnlyOnce("why: any change to the pod template")
                .containsOnlyOnce("env[MAX_HEAP_SIZE]")
                .contains(
                        "    the changes listed for StatefulSet prod/db-dc1-r1\n    restart order db-dc1-r3-1, db-dc1-r3-0;");
        assertThat(change.json().split("env\\[MAX_HEAP_SIZE", -1)).hasSize(4);
    }

    @Test
    void differentChangesAreAllPrinted() {
        CassandraStack other =
                StatefulStack.cassandra("other").namespace("prod").memory("8Gi");
        Change change = between(
                RACKS.yaml() + "---\n" + other.yaml(),
                RACKS.memory("12Gi").yaml() + "---\n" + other.memory("16Gi").yaml());
        assertThat(change.text()).contains("memory: 8Gi -> 12Gi", "memory: 8Gi -> 16Gi");
    }

    @Test
    void restartingTheOnlyPodIsDowntime() {
        var single = StatefulStack.zookeeper("zk").namespace("prod").replicas(1).memory("1Gi");
        assertThat(overview(between(single.yaml(), single.memory("2Gi").yaml())))
                .contains("  Downtime: prod/zk (its only pod restarts)")
                .doesNotContain("No risks");
    }

    @Test
    void racksWithOnePodEachHaveNoDowntime() {
        CassandraStack small = RACKS.replicas(3);
        assertThat(overview(between(small.yaml(), small.memory("12Gi").yaml())))
                .contains("prod/db-dc1-r1 (1 pod)")
                .doesNotContain("Downtime");
    }

    @Test
    void theStrategyRecreateIsDowntime() {
        String deployment = """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: app, namespace: prod}
                spec:
                  strategy: {type: Recreate}
                  selector: {matchLabels: {app: app}}
                  template:
                    metadata: {labels: {app: app}}
                    spec: {containers: [{name: app, image: "app:1"}]}
                """;
        assertThat(overview(between(deployment, deployment.replace("app:1", "app:2"))))
                .contains("  Downtime: prod/app (strategy Recreate)");
    }

    @Test
    void theStepsThatTakeMembersDownIncludeTheRollout() {
        var etcd = StatefulStack.etcd("etcd").namespace("prod").bootstrapped().withoutBackup();
        Change change =
                between(etcd.replicas(4).yaml(), etcd.replicas(3).memory("3Gi").yaml());
        int apply = change.steps().stream().map(Step::key).toList().indexOf("apply") + 1;

        assertThat(overview(change)).containsPattern("reconfigures members: step \\d.*, step " + apply);
    }

    @Test
    void anIrreversibleUpgradeNamesItsProduct() {
        var redis = StatefulStack.redis("cache").namespace("prod").withoutBackup();

        assertThat(between(redis.version("7.4").yaml(), redis.version("8.2").yaml())
                        .text())
                .containsPattern("redis 7\\S+ -> 8\\S+ is irreversible");
    }

    @Test
    void aFullStopIsDowntimeAndNoRollingRestart() {
        var queue = StatefulStack.rabbitmq("mq").namespace("prod").replicas(3).admin("admin", "mq", "password");
        Change change = between(
                queue.cookie("old", "cookie").yaml(),
                queue.cookie("new", "cookie").yaml());
        assertThat(overview(change))
                .contains("  Downtime: prod/mq (all pods stop)", "  Stops, restarts or reconfigures members: step ")
                .doesNotContain("Rolling restarts");
    }

    @Test
    void aStepThatDeletesDataIsNamed() {
        String kept = "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: a, namespace: prod}\n";
        String secret = "---\napiVersion: v1\nkind: Secret\nmetadata: {name: key, namespace: prod}\n";
        assertThat(overview(between(kept + secret, kept)))
                .contains("  Deletes data: step 1", "  Deletes objects: Secret prod/key")
                .doesNotContain("No risks");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            template-image   | This change can be applied in 1 step. No risks were found.
            set-labels       | Rolling restarts: none
            claim-size       | Rejected: StatefulSet production/db, spec.volumeClaimTemplates[data]
            kafka-cluster-id | This change is not safe to apply.
            """)
    void theOverviewFitsTheChange(String row, String expected) {
        assertThat(overview(row(row))).contains(expected);
    }
}
