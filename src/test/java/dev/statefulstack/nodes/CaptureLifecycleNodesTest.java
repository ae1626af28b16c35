package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.kube.ControlPlane.Result;
import dev.statefulstack.plan.BackupSource;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.Environment;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the page about Kafka Connect through a major upgrade and a restore of the captured database. */
class CaptureLifecycleNodesTest {
    private static final String SLOT = "FROM pg_replication_slots WHERE slot_name = 'capture_connect_orders'";
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db")
            .namespace("production")
            .replicas(1)
            .cpu("100m")
            .memory("1Gi")
            .login("orders")
            .backup(BackupRun.store("eu1"));
    private static final KafkaConnectStack CONNECT =
            KafkaConnectNodesTest.CONNECT.replicas(1).captures(DB, "orders", "public.numbers");
    private static final String TOPIC = CONNECT.topicOf(DB, "orders", "public.numbers");

    private Scenario scenario;

    private static String yaml(KafkaStack kafka, PostgreSqlStack db, KafkaConnectStack connect) {
        return Environment.only(kafka, db, connect).secure().yaml();
    }

    @Test
    @Tag("extended")
    void aCaptureContinuesAfterAnUpgradeAndARestore() throws IOException {
        try (BackupRun run = new BackupRun("postgresql", "postgresql-older", "kafka", "kafka-connect")) {
            scenario = run.scenario;
            scenario.diagnose(false);
            KafkaStack kafka = KafkaConnectNodesTest.KAFKA;
            PostgreSqlStack older =
                    DB.image(RealNodes.get().images("postgresql-older").getFirst());
            var migration = CompletableFuture.runAsync(() -> {
                scenario.type("until grep -qs 'public.numbers does not exist' apply.log; do sleep 2; done");
                sql("SET ROLE \"orders:owner\"; CREATE TABLE public.numbers (n int PRIMARY KEY); " + insert(1));
            });
            scenario.start(yaml(kafka, older, CONNECT));
            migration.join();

            scenario.stage("a major upgrade", () -> upgrade(yaml(kafka, DB, CONNECT)));
            scenario.stage("a restore", () -> restore(run, kafka));
            scenario.stage("a failed capture stops", () -> {
                sql("ALTER TABLE numbers ADD body text; INSERT INTO numbers VALUES (0, repeat('x', 1100000))");
                awaitFailure();
                assertThat(apply(null).out()).contains("call .config(\"message.max.bytes\", \"2097152\") on kafka");
                assertThat(apply(yaml(kafka, DB, CONNECT.stopped()), "--accept-risk", "sts-stopped")
                                .exitCode())
                        .isZero();
            });
            scenario.stage("the first declaration of a topic", () -> {
                KafkaStack larger = kafka.topic(TOPIC, 1).topicConfig(TOPIC, "max.message.bytes", "2097152");
                scenario.type(
                        "statefulstack shell kafka -n production -- kafka-topics.sh --create --topic by-hand --config retention.ms=-1");
                Result refused = apply(yaml(
                        larger.topic("by-hand", 1).topicConfig("by-hand", "retention.ms", "999000000"), DB, CONNECT));
                assertThat(refused.out()).contains("by-hand (retention.ms unlimited -> 999000000)");
                assertThat(refused.exitCode()).isOne();
                assertThat(apply(yaml(larger, DB, CONNECT)).exitCode()).isZero();
                assertThat(events()).contains(0);
            });
        }
    }

    private void upgrade(String newer) {
        sql(insert(101));
        String position = sql("SELECT pg_current_wal_lsn()");
        scenario.eventually(
                "the slot has passed the last write",
                () -> assertThat(sql("SELECT confirmed_flush_lsn >= '" + position + "' " + SLOT))
                        .isEqualTo("t"));
        String steps = Pages.block("connect", "/offsets").replace("-n shop", "-n production");
        scenario.type(
                steps.substring(0, steps.indexOf("statefulstack shell connect -n production -- connect-api DELETE")));
        assertThat(apply(newer, "--delete-data", "--end-rollback").out()).contains("pg_upgrade took");
        assertThat(sql("SHOW server_version")).startsWith("18");
        takeNewSnapshot(201);
    }

    private void restore(BackupRun run, KafkaStack kafka) {
        run.succeeds("--now");
        BackupSource source = run.printedCall();
        scenario.type("""
                kubectl delete -f manifests.yaml -l app.kubernetes.io/instance=db
                kubectl -n production delete pvc,configmap,job -l app.kubernetes.io/instance=db
                """);
        apply(yaml(kafka, DB.restoredFrom(source), CONNECT));
        awaitFailure();
        Result failed = apply(null);
        assertThat(failed.out()).contains("changes are missing, because the slot capture_connect_orders is lost");
        assertThat(failed.exitCode()).isOne();
        sql(insert(301));
        takeNewSnapshot(401);
        assertThat(apply(yaml(kafka, DB, CONNECT)).exitCode()).isZero();
    }

    private void takeNewSnapshot(int nextRow) {
        KafkaConnectNodesTest.runbook(scenario, "/offsets");
        scenario.eventually(
                "the slot is active",
                () -> assertThat(sql("SELECT active " + SLOT)).isEqualTo("t"));
        sql(insert(nextRow));
        scenario.eventually(
                "the topic has every row",
                () -> assertThat(events())
                        .containsAll(sql("TABLE numbers")
                                .lines()
                                .map(Integer::valueOf)
                                .toList()));
        scenario.eventually(
                "apply succeeds", () -> assertThat(apply(null).exitCode()).isZero());
    }

    private void awaitFailure() {
        scenario.eventually(
                "the task fails",
                () -> assertThat(KafkaConnectNodesTest.api(scenario, "GET /connectors/capture-db-orders/status"))
                        .contains("FAILED"));
    }

    /** @param yaml null for the last manifests */
    private Result apply(String yaml, String... flags) {
        if (yaml != null) {
            scenario.file("manifests.yaml", yaml);
        }
        return scenario.run("statefulstack apply --yes --prune " + String.join(" ", flags)
                + " manifests.yaml 2>&1 | tee -a apply.log");
    }

    private List<Integer> events() {
        return Pattern.compile("\"after\":\\{\"n\":(\\d+)")
                .matcher(scenario.type("statefulstack shell kafka -n production -- kafka-console-consumer.sh --topic "
                        + TOPIC + " --partition 0 --offset earliest --timeout-ms 15000 | cut -c1-100"))
                .results()
                .map(each -> Integer.valueOf(each.group(1)))
                .toList();
    }

    private static String insert(int first) {
        return "INSERT INTO public.numbers SELECT generate_series(" + first + ", " + (first + 99) + ")";
    }

    private String sql(String statement) {
        return scenario.kubectl("exec -q db-0 -c db -- psql -XAtq orders -c " + KubectlText.word(statement))
                .strip();
    }
}
