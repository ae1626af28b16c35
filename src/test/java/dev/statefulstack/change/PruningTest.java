package dev.statefulstack.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.kafka.ExternalAccess;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Which live objects a plan deletes, and which deletions are risks. */
class PruningTest {
    private static final PostgreSqlStack PLAIN = StatefulStack.postgresql("db").namespace("shop");
    private static final PostgreSqlStack DB =
            PLAIN.secure().login("orders").backup(Backup.toS3("s3://backups/eu", "s3-keys"));

    private static Change part(String live, String input) {
        return Changes.between(Snapshot.ofCluster(List.of(live)), Snapshot.ofText("m.yaml", input));
    }

    private static Change whole(String live, String input) {
        return Changes.between(
                Snapshot.ofCluster(List.of(live)),
                Snapshot.ofText("m.yaml", input).withWholeStacks());
    }

    private static List<String> deleted(Change change) {
        return change.verdicts().stream()
                .filter(Verdict::isDeletion)
                .map(verdict -> verdict.spot().object().kind() + " "
                        + verdict.spot().object().name())
                .toList();
    }

    private static List<String> risks(Change change) {
        return change.of(List.of(Effect.AT_RISK)).stream()
                .filter(verdict -> !verdict.remedy().removesRisk())
                .map(Verdict::id)
                .distinct()
                .toList();
    }

    private static String file(AnyStack stack, String name) {
        assertThat(stack.manifests().files()).containsKey(name);
        return stack.manifests().files().get(name);
    }

    static List<AnyStack> stacks() {
        return List.of(
                DB,
                StatefulStack.kafka("kafka")
                        .dedicatedControllers(3)
                        .secure()
                        .login("a")
                        .topic("orders", 3),
                StatefulStack.cassandra("ring").racks("a", "b", "c"),
                StatefulStack.elasticsearch("search").secure().dedicatedMasters(3),
                StatefulStack.valkey("cache").secure().login("a"),
                StatefulStack.rabbitmq("mq").secure().login("a"));
    }

    @ParameterizedTest
    @MethodSource("stacks")
    @Tag("exhaustive")
    void oneUnchangedFileOfAStackChangesNothing(AnyStack stack) {
        Snapshot live = Snapshot.ofCluster(List.of(stack.yaml()));
        Map<String, String> files = stack.manifests().files();
        files.forEach((name, yaml) -> {
            Change change = Changes.between(live, Snapshot.ofText(name, yaml));
            assertThat(change.text()).as(name).isEqualTo("nothing changes\n");
            assertThat(change.leftAlone()).hasSize(files.size() - 1);
            assertThat(change.hint()).contains("left alone");
        });
    }

    @Test
    void aPartIsAppliedAndTheNoteSaysHowToPrune() {
        Change change = part(DB.yaml(), file(DB.podAnnotation("a", "b"), "db.statefulset.yaml"));

        assertThat(change.verdicts()).extracting(Verdict::id).containsExactly("sts-rolls");
        assertThat(change.hint()).contains("only a part of the stack shop/db", "RoleBinding db", "add --prune");
    }

    @Test
    void aWorkloadThatStaysKeepsItsConfigMap() {
        var ring = StatefulStack.cassandra("ring");
        String next = file(ring, "ring-logging.configmap.yaml").replaceFirst("logging-\\w{10}", "logging-0123456789");

        assertThat(part(ring.yaml(), next).summary()).isEqualTo("1 created");
    }

    @Test
    void aJobIsReplacedByItsSuccessorInAnyInput() {
        Change change = part(DB.yaml(), DB.login("billing").yaml());

        assertThat(deleted(change)).singleElement().asString().startsWith("Job db-");
        assertThat(change.leftAlone()).isEmpty();
    }

    @Test
    void whatAWholeStackLacksIsDeletedAndTheReportSaysSo() {
        Change change = whole(DB.yaml(), file(DB, "db.statefulset.yaml"));

        assertThat(deleted(change)).contains("Service db", "NetworkPolicy db", "CronJob db-backup");
        assertThat(risks(change))
                .containsExactlyInAnyOrder("service-deleted", "network-policy-deleted", "backup-removed");
        assertThat(change.isApplicable()).isTrue();
        assertThat(change.text())
                .contains("  Deletes objects: ", "\n  delete  change-object-left", " to delete")
                .doesNotContainPattern("Left behind: .*Service ");
        assertThat(change.json()).contains("\"left-behind\"");
    }

    @Test
    void objectsWithoutTheirWorkloadNeverProveAStackWhole() {
        Change change = whole(DB.yaml(), file(DB, "db.poddisruptionbudget.yaml"));

        assertThat(change.steps()).isEmpty();
        assertThat(change.hint()).contains("left alone").doesNotContain("--prune");
    }

    @Test
    void anotherSystemOfTheSameReleaseIsAnotherStack() {
        String cache =
                StatefulStack.valkey("cache").namespace("shop").yaml().replace("instance: cache", "instance: db");

        assertThat(whole(PLAIN.yaml() + "---\n" + cache, PLAIN.yaml()).steps()).isEmpty();
    }

    @Test
    void podsOfAnOrphanDeleteAndJobsFromCronJobsStay() {
        String labels = "labels: {app.kubernetes.io/instance: db, app.kubernetes.io/name: postgresql,"
                + " app.kubernetes.io/managed-by: statefulstack}";
        String live = PLAIN.yaml().replace(file(PLAIN, "db.statefulset.yaml"), "") + """
                ---
                {apiVersion: v1, kind: Pod, metadata: {name: db-0, namespace: shop, %1$s}}
                ---
                {apiVersion: batch/v1, kind: Job, metadata: {name: db-backup-now, namespace: shop, %1$s,
                  annotations: {cronjob.kubernetes.io/instantiate: manual}}}
                """.formatted(labels);

        Change change = whole(live, PLAIN.yaml());

        assertThat(change.summary()).isEqualTo("1 created");
        assertThat(change.hint()).isEmpty();
    }

    @Test
    @Tag("exhaustive")
    void routineChangesNeedNoConsent() {
        var kafka = StatefulStack.kafka("kafka")
                .dedicatedControllers(3)
                .tls("tls")
                .allow("kafka-external-plaintext", "it is a test")
                .external(ExternalAccess.loadBalancers("kafka-{id}.example.com"));
        var cache = StatefulStack.valkey("cache");
        List<Change> changes = new ArrayList<>(List.of(
                whole(kafka.replicas(5).yaml(), kafka.replicas(4).yaml()),
                whole(cache.monitoring(Prometheus.operator()).yaml(), cache.yaml())));
        assertThat(changes).allMatch(change -> deleted(change).toString().contains("Service "));
        var combined = StatefulStack.kafka("kafka");
        changes.add(whole(combined.moreBrokers(1).yaml(), combined.yaml()));
        for (AnyStack stack : List.of(
                PLAIN,
                cache,
                StatefulStack.kafka("kafka"),
                StatefulStack.cassandra("ring"),
                StatefulStack.elasticsearch("search").tls("search-tls").adminPassword("search", "password"),
                StatefulStack.rabbitmq("mq"),
                StatefulStack.etcd("etcd"),
                StatefulStack.zookeeper("zk"))) {
            Environment open = Environment.only(stack).monitoring(Prometheus.operator());
            List<String> phases = List.of(
                    open.yaml(),
                    open.secure(Phase.PREPARE).yaml(),
                    open.secure(Phase.SWITCH).yaml(),
                    open.secure().yaml());
            for (int i = 1; i < phases.size(); i++) {
                changes.add(whole(phases.get(i - 1), phases.get(i)));
            }
        }
        for (Change change : changes) {
            assertThat(risks(change))
                    .as(change.text())
                    .doesNotContain("service-deleted", "network-policy-deleted", "backup-removed");
        }
    }
}
