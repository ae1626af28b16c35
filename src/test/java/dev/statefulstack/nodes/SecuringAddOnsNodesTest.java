package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.BackupRun.STORE;
import static dev.statefulstack.nodes.KafkaConnectNodesTest.metrics;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Backups, exporters, the pooler and Kafka Connect are clients too. They must work in each phase of {@code secure}. */
@Tag("extended")
class SecuringAddOnsNodesTest {
    @Test
    void postgresql() throws IOException {
        var db = monitored(StatefulStack.postgresql("db")
                .replicas(2)
                .memory("512Mi")
                .pooler(1)
                .backup(STORE));
        try (BackupRun backups = new BackupRun("postgresql", "monitoring")) {
            Scenario scenario = backups.scenario;
            Runnable exporterConnects = () -> scenario.eventually(
                    "the exporter connects",
                    () -> assertThat(metrics(scenario, "deployment/db-metrics", 9187))
                            .contains("\npg_up 1"));
            Environment plain = Environment.only(db, application(Protocol.POSTGRESQL, db));
            Application application = start(scenario, plain, Protocol.POSTGRESQL);
            rotate(scenario, "db-login-orders");
            rotate(scenario, "db");
            exporterConnects.run();
            secure(scenario, plain, () -> {
                exporterConnects.run();
                backups.succeeds("--now");
            });
            rotate(scenario, "db-monitoring");
            exporterConnects.run();
            backups.succeeds("--test");
            assertThat(application.refusals).isEmpty();
        }
    }

    @Test
    void kafkaConnect() throws IOException {
        var db = StatefulStack.kafka("db")
                .namespace(Namespace.NAME)
                .cpu("100m")
                .memory("1Gi")
                .replicas(3)
                .config("offsets.topic.num.partitions", "1")
                .topic("orders", 1);
        String text = "org.apache.kafka.connect.storage.StringConverter";
        var connect = StatefulStack.kafkaConnect("connect")
                .namespace(Namespace.NAME)
                .cpu("100m")
                .memory("1Gi")
                .replicas(1)
                .config("offset.storage.partitions", "1")
                .config("status.storage.partitions", "1")
                .uses(db, Grant.read("orders"))
                .plugin("files", "test/file-plugin:1", "/plugin")
                .connector(
                        "file",
                        "org.apache.kafka.connect.file.FileStreamSinkConnector",
                        Map.of(
                                "topics",
                                "orders",
                                "file",
                                "/tmp/orders",
                                "key.converter",
                                text,
                                "value.converter",
                                text));
        try (Scenario scenario = new Scenario("kafka", "kafka-connect")) {
            Runnable sinkCatchesUp = () -> {
                int written = scenario.acknowledged();
                scenario.eventually(
                        "the sink catches up",
                        () -> assertThat(scenario.kubectl("exec connect-0 -- tail /tmp/orders")
                                        .lines())
                                .anyMatch(line -> Integer.parseInt(line) > written));
            };
            Environment plain = Environment.only(db, connect, application(Protocol.KAFKA, db));
            Application application = start(scenario, plain, Protocol.KAFKA);
            sinkCatchesUp.run();
            secure(scenario, plain, sinkCatchesUp);
            assertThat(application.refusals).isEmpty();
        }
    }

    private static ServerBase<?> monitored(ServerBase<?> db) {
        return db.namespace(Namespace.NAME).cpu("100m").monitoring(Prometheus.withoutOperator());
    }

    private static AnyStack application(Protocol protocol, ServerBase<?> db) {
        return Application.stack(Namespace.NAME, protocol, db);
    }

    private static Application start(Scenario scenario, Environment plain, Protocol protocol) {
        scenario.diagnoseEvery(Duration.ofMinutes(1));
        scenario.start(plain.yaml());
        Application application = new Application(scenario, protocol);
        scenario.keepWriting(application);
        return application;
    }

    private static void secure(Scenario scenario, Environment plain, Runnable check) {
        for (Phase phase : Phase.values()) {
            scenario.update(phase.name(), plain.secure(phase).yaml());
            check.run();
        }
        scenario.update("secure()", plain.secure().yaml());
        check.run();
    }

    private static void rotate(Scenario scenario, String secret) {
        String old = scenario.secret(secret, "password");
        scenario.stage(
                "a rotation of " + secret,
                () -> scenario.type("statefulstack secrets --yes manifests.yaml --rotate " + secret
                        + ":password 2>&1 | tee -a apply.log"));
        assertThat(scenario.secret(secret, "password")).isNotEqualTo(old);
    }
}
