package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.KafkaConnectNodesTest.api;
import static dev.statefulstack.nodes.KafkaConnectNodesTest.assertRefused;
import static dev.statefulstack.nodes.KafkaConnectNodesTest.metrics;
import static dev.statefulstack.nodes.KafkaConnectNodesTest.runbook;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.Environment;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The stages of a mirror, and of a connector from a plugin. */
final class MirrorRun {
    private static final String TOPIC = "orders.paid";
    private static final KafkaStack OLD = KafkaConnectNodesTest.broker("old")
            .login("orders")
            .login("stays")
            .topic(TOPIC, 1)
            .clientsFrom("production");
    private static final KafkaStack KAFKA = KafkaConnectNodesTest.KAFKA.login("orders");
    private static final String SOURCE = OLD.clientView().address();
    private static final String TARGET = KAFKA.clientView().address();

    /** The build's image of the default version has no MirrorMaker, and the published one has. */
    private static final KafkaConnectStack WORKERS = GivenCluster.isUsed()
            ? KafkaConnectNodesTest.CONNECT
            : KafkaConnectNodesTest.CONNECT.image("apache/kafka:4.3.1");

    private static final KafkaConnectStack CONNECT = WORKERS.replicas(1)
            .secure()
            .monitoring(Prometheus.withoutOperator())
            .envFromSecret("OUTSIDE_PASSWORD", "old-login-orders", "password")
            .secretFiles("old-tls");

    private final Scenario scenario;
    private Client source;
    private Client target;

    MirrorRun(Scenario scenario) {
        this.scenario = scenario;
        scenario.diagnoseEvery(Duration.ofMinutes(1));
    }

    private static String yaml(KafkaConnectStack connect) {
        return Environment.only(OLD, KAFKA, connect).yaml();
    }

    void start() throws IOException {
        scenario.start(yaml(CONNECT.mirrors(OLD).connectorConfig("mirror-old", "offset.lag.max", "0")));
        source = client("old");
        target = client("kafka");
        String host = "connect-0.connect-headless.production.svc.cluster.local";
        String request = "kubectl -n production exec %s -- bash -c 'printf \"GET /health HTTP/1.0\\r\\nHost: " + host
                + "\\r\\n\\r\\n\" | timeout 10 openssl s_client -quiet -connect " + host + ":8443 %s' 2>&1";
        String certificate = "-cert %1$s/tls.crt -key %1$s/tls.key";
        assertThat(scenario.run(request.formatted("connect-0", certificate.formatted(SecurePaths.MEMBERS)))
                        .out())
                .contains("healthy");
        for (String other : List.of("", certificate.formatted("/etc/secrets/old-tls"))) {
            assertThat(scenario.run(request.formatted("connect-0", other)).out())
                    .contains("depth=")
                    .doesNotContain("healthy");
        }
        assertThat(scenario.run(request.formatted("kafka-0", "")).out())
                .as("the NetworkPolicy")
                .contains("exit code")
                .doesNotContain("depth=");
    }

    void cutOver() {
        // The markers of transactions make the offsets of both clusters differ.
        source.insist("transact", SOURCE, TOPIC, "orders.first");
        source.ask("write", SOURCE, TOPIC, "30");
        source.ask("transact", SOURCE, TOPIC, "orders.last");
        source.ask("consume", SOURCE, TOPIC, "orders", "25");
        awaitCopy(TOPIC);
        scenario.eventually(
                "the mirror is ready",
                () -> assertThat(runbook(scenario, "connect-cutover")).contains("mirror-old is ready for the cutover"));
        assertThat(metrics(scenario, "connect-0", 9404))
                .contains(
                        "kafka_connect_mirror_lag_seconds{",
                        "kafka_connect_connector_state{connector=\"mirror-old\",state=\"running\"} 1");
        scenario.update("the cutover", yaml(CONNECT));
        checkConsumer(TOPIC, 25);
        assertThat(api(scenario, "GET /connectors/mirror-old/offsets")).contains(TOPIC);
        assertThat(target.ask("all", TARGET, "_statefulstack"))
                .contains("orders")
                .doesNotContain("stays");
    }

    void loseAnOutsideSource() {
        String topic = "orders.sent";
        KafkaStack old = OLD.topic(topic, 1);
        KafkaConnectStack mirror = CONNECT.mirrors(
                        "outside",
                        Map.of(
                                "bootstrap.servers", SOURCE,
                                "security.protocol", "SASL_SSL",
                                "sasl.mechanism", "SCRAM-SHA-512",
                                "sasl.jaas.config",
                                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"orders\" password=\"${env:OUTSIDE_PASSWORD}\";",
                                "ssl.truststore.type", "PEM",
                                "ssl.truststore.location", "/etc/secrets/old-tls/ca.crt"))
                .connectorConfig("mirror-outside", "topics.exclude", TOPIC);
        scenario.update(
                "an outside source", Environment.only(old, KAFKA, mirror).yaml());
        source.ask("write", SOURCE, topic, "250");
        source.ask("consume", SOURCE, topic, "orders", "240");
        awaitCopy(topic);
        scenario.eventually(
                "the offsets are copied",
                () -> assertThat(runbook(scenario, "connect-cutover")).contains("mirror-outside is ready"));
        scenario.kubectl(
                "delete statefulsets,services,cronjobs,jobs,networkpolicies,configmaps,pvc -l app.kubernetes.io/instance=old");
        scenario.update("the source is lost", Environment.only(KAFKA, CONNECT).yaml());
        checkConsumer(topic, 240);
    }

    void runAnotherConnector() {
        if (GivenCluster.skips("the connector from a plugin", "only the build makes the plugin's image")) {
            return;
        }
        KafkaConnectStack sink = CONNECT.uses(KAFKA, Grant.read(TOPIC))
                .plugin("files", "test/file-plugin:1", "/plugin")
                .connector(
                        "file",
                        "org.apache.kafka.connect.file.FileStreamSinkConnector",
                        Map.of(
                                "topics",
                                TOPIC,
                                "file",
                                "/tmp/out/paid",
                                "key.converter",
                                "org.apache.kafka.connect.storage.StringConverter",
                                "value.converter",
                                "org.apache.kafka.connect.storage.StringConverter"));
        KafkaConnectStack invalid = sink.connector(
                "invalid",
                "org.apache.kafka.connect.file.FileStreamSinkConnector",
                Map.of("topics", TOPIC, "tasks.max", "${env:OUTSIDE_PASSWORD}"));
        assertRefused(
                scenario,
                Environment.only(KAFKA, invalid).yaml(),
                "Invalid value *** for configuration tasks.max",
                "the connector file: it keeps failing",
                "/tmp/out/paid");
        scenario.kubectl("exec connect-0 -- mkdir /tmp/out");
        scenario.update("a failed task restarts", Environment.only(KAFKA, sink).yaml());
        scenario.eventually(
                "the sink writes",
                () -> assertThat(scenario.kubectl("exec connect-0 -- cat /tmp/out/paid"))
                        .contains("orders.last"));
        assertThat(metrics(scenario, "connect-0", 9404)).contains("kafka_connect_sink_records_total{");
        scenario.update(
                "the workers stop", Environment.only(KAFKA, sink.stopped()).yaml());
        scenario.update(
                "they start without the plugin",
                Environment.only(KAFKA, CONNECT).yaml());
        scenario.stage(
                "a rotation of their CA",
                () -> scenario.type(
                        "statefulstack secrets manifests.yaml --rotate connect-members-ca --yes 2>&1 | tee -a apply.log"));
    }

    private void awaitCopy(String topic) {
        String all = source.ask("all", SOURCE, topic);
        scenario.eventually(
                "the records are copied",
                () -> assertThat(values(target.ask("all", TARGET, topic))).containsAll(values(all)));
    }

    /** The group continues at or before its next record, and does not start over. */
    private void checkConsumer(String topic, int read) {
        assertThat(runbook(scenario, "expand=status")).contains("STOPPED").doesNotContain("RUNNING");
        int next = values(target.ask("all", TARGET, topic))
                .indexOf(values(target.ask("consume", TARGET, topic, "orders", "1"))
                        .getFirst());
        assertThat(next).isBetween(1, read);
        scenario.say("the consumer of " + topic + " repeats " + (read - next) + " records");
    }

    private static List<String> values(String list) {
        return Stream.of(list.substring(1, list.length() - 1).split(", ", -1))
                .distinct()
                .toList();
    }

    private Client client(String stack) throws IOException {
        List<String> options = new ArrayList<>(
                List.of(KafkaNodesTest.scram(scenario, "admin", scenario.secret(stack + "-admin", "password"))));
        options.add("ssl.truststore.certificates=" + scenario.secret(stack + "-tls", "'ca\\.crt'"));
        return scenario.client(options.toArray(String[]::new));
    }
}
