package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.kube.Await;
import dev.statefulstack.plan.Grant;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program of Kafka's Job, from the generated ConfigMap, against a local broker. The oldest and the newest client take turns. */
@Tag("extended")
class KafkaProgramTest {
    private static final String OLDEST = "kafka-admin";
    private static final String NEWEST = "kafka-4.4";
    private static final KafkaStack BASE =
            StatefulStack.kafka("kafka").namespace("shop").secure().login("orders");
    private static final KafkaStack FIRST = BASE.login("mailer", Grant.read("orders"))
            .topic("orders", 2, 1)
            .topicConfig("orders", "cleanup.policy", "compact,delete")
            .topicConfig("orders", "retention.ms", "1000")
            .topic("archive", 1, 1)
            .topicConfig("archive", "retention.ms", "-1")
            .topic("wide", 3, 1)
            .userQuota("orders", "producer_byte_rate", "1Mi")
            .clientQuota("*", "request_percentage", "500");

    @TempDir
    Path root;

    @Test
    void itSetsWhatIsDeclaredAndRemovesOnlyWhatItHasSet() throws Exception {
        write("admin-password", "secret");
        for (String login : List.of("orders", "mailer")) {
            write("logins/" + login + "/username", login);
            write("logins/" + login + "/password", "a b,c=[d]$");
        }
        try (LocalKafka kafka = new LocalKafka(root)) {
            String at = kafka.plaintext;
            Client admin = kafka.client();
            assertThat(run(kafka, OLDEST, FIRST, 0))
                    .doesNotContain("SLF4J", "a b,c")
                    .contains("are as declared");
            assertThat(admin.ask("settings", at, "orders"))
                    .isEqualTo("[cleanup.policy=compact,delete, partitions=2, retention.ms=1000]");
            assertThat(admin.ask("quotas", at))
                    .isEqualTo(
                            "[{client-id=null}{request_percentage=500.0}, {user=orders}{producer_byte_rate=1048576.0}]");
            assertThat(admin.ask("acls", at))
                    .contains("User:mailer READ TOPIC orders,", "User:orders ALL GROUP orders.*");
            Client orders = kafka.client(scram("orders", "a b,c=[d]$"));
            orders.insist("brokers", kafka.scram);

            admin.ask("meddle", at, "orders");
            String ledger = admin.ask("all", at, "_statefulstack");
            assertThat(run(kafka, NEWEST, FIRST, 0).lines().filter(line -> !line.startsWith("progress: ")))
                    .containsExactly("topics, users, ACLs and quotas are as declared");
            assertThat(admin.ask("all", at, "_statefulstack")).isEqualTo(ledger);

            write("logins/orders/password", "changed");
            write("logins/orders/spare-username", "orders.2");
            write("logins/orders/spare-password", "spare");
            KafkaStack second = BASE.topic("orders", 4, 3)
                    .topicConfig("orders", "retention.ms", "2000")
                    .topic("wide", 1)
                    .topic("bad", 1)
                    .topicConfig("bad", "no.such.key", "1")
                    .userQuota("orders", "consumer_byte_rate", "1Mi");
            for (String client : List.of(OLDEST, NEWEST)) {
                run(kafka, client, second, 1);
                assertThat(Files.readString(root.resolve("report")))
                        .hasLineCount(4)
                        .contains(
                                "error: Kafka rejected this change: created the topic bad: InvalidConfigurationException",
                                "error: the topic orders has replication factor 1 instead of 3; fix: statefulstack rebalance {stack} --factor orders=3",
                                "warning: the topic wide has 3 partitions instead of 1; fix: declare 3",
                                "warning: the topic wide has replication factor 1 instead of the default 3");
            }
            assertThat(admin.ask("settings", at, "orders"))
                    .isEqualTo("[partitions=4, retention.ms=2000, segment.ms=600000]");
            assertThat(admin.ask("settings", at, "archive")).isEqualTo("[partitions=1, retention.ms=-1]");
            assertThat(admin.ask("users", at)).isEqualTo("[admin, manual, orders, orders.2]");
            assertThat(admin.ask("acls", at))
                    .contains("User:manual READ", "User:orders.2 ALL TOPIC orders.*")
                    .doesNotContain("mailer");
            assertThat(admin.ask("quotas", at))
                    .isEqualTo(
                            "[{user=orders.2}{consumer_byte_rate=1048576.0}, {user=orders}{consumer_byte_rate=1048576.0}]");
            assertThatThrownBy(() -> orders.ask("brokers", kafka.scram)).hasMessageContaining("Authentication failed");

            assertThat(run(kafka, OLDEST, BASE.minInSyncReplicas(3), 0)).contains("set min.insync.replicas to 3");
            assertThat(run(kafka, NEWEST, BASE, 0)).contains("set min.insync.replicas to 2");

            grantsAndLag(kafka, admin);

            write("logins/orders/password", "changed\n");
            assertThat(run(kafka, NEWEST, BASE, 1))
                    .contains("without a line break")
                    .doesNotContain("changed");
        }
    }

    private void grantsAndLag(LocalKafka kafka, Client admin) throws Exception {
        String at = kafka.plaintext;
        write("monitoring/password", "watcher");
        KafkaStack stack = BASE.topic("mail-in", 1, 1)
                .consumerLag()
                .certificateLogin("billing", 2)
                .login("orders", Grant.readPrefix("mail-"), Grant.group("legacy"), Grant.transactionalId("tx"));
        run(kafka, NEWEST, stack, 0);
        assertThat(admin.ask("acls", at))
                .contains("User:_certificate.billing.2 ALL TOPIC billing.*", "User:orders WRITE TRANSACTIONAL_ID tx");
        admin.ask("write", at, "mail-in", "5");
        admin.insist("consume", at, "mail-in", "legacy", "1");
        Client orders = kafka.client(scram("orders", "changed"));
        assertThat(orders.ask("consume", kafka.scram, "mail-in", "legacy", "1")).isEqualTo("[1]");
        assertThatThrownBy(() -> orders.ask("consume", kafka.scram, "mail-in", "other", "1"))
                .hasMessageContaining("GroupAuthorization");
        assertThatThrownBy(() -> orders.ask("all", kafka.scram, "archive")).hasMessageContaining("TopicAuthorization");

        try (Admin local = LocalConnect.admin(kafka)) {
            NewGroups.read(kafka, local, "mail-in", root.resolve("streams"));
        }

        for (String client : List.of(OLDEST, NEWEST)) {
            URI metrics = URI.create("http://" + LocalKafka.freeAddress() + "/metrics");
            ProcessBuilder exporter = new ProcessBuilder("sh", root + "/lag/run.sh", kafka.module(client) + "/lib");
            exporter.command().addAll(List.of("LagServer", Integer.toString(metrics.getPort())));
            exporter.environment().put("CLIENT_CONFIG", String.join("\n", scram("monitoring", "watcher")));
            exporter.environment().putAll(Map.of("BOOTSTRAP_SERVERS", kafka.scram, "TMPDIR", root + "/lag"));
            Process process = kafka.logged("exporter", exporter);
            assertThat(Await.success("the metrics", Await.LONG, Scenario.PAUSE, () -> scrape(metrics)))
                    .contains(
                            "kafka_consumergroup_lag{consumergroup=\"legacy\",partition=\"0\",topic=\"mail-in\"} 3\n",
                            "kafka_consumergroup_members{consumergroup=\"legacy\"} 0\n",
                            "kafka_topic_partition_oldest_offset{partition=\"0\",topic=\"mail-in\"} 0\n");
            if (client.equals(NEWEST)) {
                assertThat(scrape(metrics))
                        .contains(
                                "kafka_consumergroup_lag{consumergroup=\"streams\",partition=\"0\",topic=\"mail-in\"}",
                                "kafka_consumergroup_lag{consumergroup=\"share\",partition=\"0\",topic=\"mail-in\"}",
                                "kafka_consumergroup_members{consumergroup=\"share\"} 0\n");
            }
            process.destroy();
        }
    }

    private static String scrape(URI address) {
        try (var body = address.toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static String[] scram(String user, String password) {
        return new String[] {
            "security.protocol=SASL_PLAINTEXT",
            "sasl.mechanism=SCRAM-SHA-512",
            "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=" + user
                    + " password=\"" + password + "\";"
        };
    }

    private String run(LocalKafka kafka, String client, KafkaStack stack, int exitCode) throws Exception {
        for (Object resource : stack.resources()) {
            if (resource instanceof ConfigMap map && map.getMetadata().getName().matches("kafka-(reconcile|lag).*")) {
                String folder = map.getMetadata().getName().startsWith("kafka-reconcile") ? "desired-state/" : "lag/";
                for (Map.Entry<String, String> file : map.getData().entrySet()) {
                    write(folder + file.getKey(), file.getValue());
                }
            }
        }
        ProcessBuilder job = new ProcessBuilder(
                "sh",
                root + "/desired-state/run.sh",
                kafka.module(client) + "/lib",
                "Reconcile",
                root.toString(),
                root + "/report");
        job.environment()
                .putAll(Map.of("CLIENT_CONFIG", "", "BOOTSTRAP_SERVERS", kafka.plaintext, "TMPDIR", root.toString()));
        assertThat(LocalKafka.await(kafka.logged("job", job)))
                .as(kafka.log("job"))
                .isEqualTo(exitCode);
        return kafka.log("job");
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }
}
