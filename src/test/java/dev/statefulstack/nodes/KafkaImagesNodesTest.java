package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.stack.Environment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Small Kafka clusters on Confluent's images and on the oldest tested one of Apache, each with another kind of authentication. */
@Tag("extended")
class KafkaImagesNodesTest {
    private static final KafkaStack MUTUAL_TLS =
            small("kafka", "confluentinc/cp-kafka:7.6.0").tls("kafka-tls").clientCertificates();

    /** This image defines empty advertised listeners, which a dedicated controller rejects. */
    private static final KafkaStack SECURE = Refusals.withTestClients(small("secure", "confluentinc/cp-kafka:8.2.0")
            .dedicatedControllers(1)
            .controllerSize("100m", "1Gi", "1Gi")
            .secure()
            .login("orders")
            .topic("orders", 3));

    private static final KafkaStack OLDEST = small("oldest", "apache/kafka:3.9.1")
            .dedicatedControllers(1)
            .controllerSize("100m", "1Gi", "1Gi")
            .scram("oldest-users", "alice", "bob")
            .heap("256Mi");

    private static KafkaStack small(String name, String image) {
        return StatefulStack.kafka(name)
                .namespace("production")
                .image(image)
                .replicas(1)
                .cpu("100m");
    }

    /** They share a scenario, because a start mostly waits. */
    @Test
    void eachImageServesItsClients() throws IOException {
        try (Scenario scenario = new Scenario("kafka", "cp-kafka")) {
            // A shell or a properties file could misread these characters.
            scenario.type("kubectl -n production create secret generic oldest-users --from-literal=bob=b --from-file="
                    + scenario.file("alice", "a\\b c$d'e\"f,g]=h"));
            scenario.start(
                    Environment.only(MUTUAL_TLS.moreBrokers(1), SECURE, OLDEST).yaml());
            onlyClientsWithACertificateWrite(scenario);
            // The kubelet takes up to a minute to update the files.
            scenario.secrets("--renew", MUTUAL_TLS.moreBrokers(1).yaml(), "kafka-tls");

            aLoginHasOnlyItsTopic(scenario);
            scramUsersOutliveAnExhaustedHeap(scenario);
            bothListenersReloadTheCertificate(scenario);
            // Kafka's tools move the partitions with the broker's own certificate.
            scenario.expecting("the PodDisruptionBudget kafka blocks evictions, although")
                    .update(
                            "a broker leaves",
                            Environment.only(MUTUAL_TLS, SECURE, OLDEST).yaml());
        }
    }

    private static void onlyClientsWithACertificateWrite(Scenario scenario) throws IOException {
        String bootstrap = MUTUAL_TLS.bootstrapServers();
        String ca = "ssl.truststore.certificates=" + scenario.secret("kafka-tls", "'ca\\.crt'");
        Client client = scenario.client(
                "kafka",
                "security.protocol=SSL",
                "ssl.truststore.type=PEM",
                ca,
                "ssl.keystore.type=PEM",
                "ssl.keystore.key=" + scenario.secret("kafka-tls", "'tls\\.key'"),
                "ssl.keystore.certificate.chain=" + scenario.secret("kafka-tls", "'tls\\.crt'"));
        assertThat(client.insist("brokers", bootstrap).split(",")).hasSize(2);
        client.ask("create", bootstrap, "orders");
        scenario.keepWriting(
                number -> client.ask("put", bootstrap, "orders", number), () -> client.ask("all", bootstrap, "orders"));
        scenario.afterEachStage(
                () -> assertThat(client.ask("brokers", bootstrap)).matches("0@[^,]+"));
        Client anonymous = scenario.client("kafka", "security.protocol=SSL", "ssl.truststore.type=PEM", ca);
        refuses(scenario, anonymous, "SslAuthenticationException", "brokers", bootstrap);
    }

    private static void bothListenersReloadTheCertificate(Scenario scenario) {
        scenario.eventually(
                "the new certificate is in the pod",
                () -> scenario.type("kubectl -n production exec kafka-0 -c kafka --"
                        + " cat /etc/statefulstack/tls/internal/tls.crt | cmp - tls.crt"));
        scenario.type(Pages.block("kafka", "create job"));
        scenario.awaitCertificate("kafka-0", 9092);
        scenario.awaitCertificate("kafka-0", 9091);
        assertThat(status(scenario, "kafka-0", "restartCount")).isEqualTo("0");
    }

    private static void aLoginHasOnlyItsTopic(Scenario scenario) throws IOException {
        String bootstrap = SECURE.bootstrapServers();
        Client orders = login(
                scenario,
                "orders",
                scenario.secret("secure-login-orders", "password"),
                "security.protocol=SASL_SSL",
                "ssl.truststore.type=PEM",
                "ssl.truststore.certificates=" + scenario.secret("secure-tls", "'ca\\.crt'"));
        orders.insist("put", bootstrap, "orders", "first");
        assertThat(orders.insist("all", bootstrap, "orders")).contains("first");
        refuses(scenario, orders, "Authorization", "create", bootstrap, "billing");
    }

    private static void scramUsersOutliveAnExhaustedHeap(Scenario scenario) throws IOException {
        String bootstrap = OLDEST.bootstrapServers();
        String protocol = "security.protocol=SASL_PLAINTEXT";
        Client alice = login(scenario, "alice", "a\\\\b c$d'e\\\"f,g]=h", protocol);
        alice.insist("create", bootstrap, "orders");
        alice.insist("write", bootstrap, "orders", "10");
        Client guest = login(scenario, "bob", "guessed", protocol);
        refuses(scenario, guest, "SaslAuthenticationException", "brokers", bootstrap);

        // Each connection announces a request of 100 MB. The command ends with the container.
        scenario.run("""
                kubectl -n production exec oldest-broker-100 -c kafka -- bash -c '
                  for i in {1..20}; do exec {fd}<>/dev/tcp/127.0.0.1/9091; printf "\\x05\\xf5\\xe1\\x00" >&$fd; done
                  sleep 60'
                """);
        scenario.eventually(
                "the JVM has exited for lack of heap",
                () -> assertThat(status(scenario, "oldest-broker-100", "lastState.terminated.exitCode"))
                        .isEqualTo("3"));
        Client bob = login(scenario, "bob", "b", protocol);
        bob.insist("brokers", bootstrap);
        bob.end();
        // It reads in a consumer group, so the internal topic of the offsets must work too.
        assertThat(alice.insist("verify", bootstrap, "orders")).isEqualTo("acknowledged=10 lost=[]");
        alice.end();
    }

    /** On a busy machine, a client can time out before the server refuses it. */
    private static void refuses(Scenario scenario, Client client, String error, String... command) {
        scenario.eventually(
                error, () -> assertThatThrownBy(() -> client.ask(command)).hasMessageContaining(error));
        client.end();
    }

    private static Client login(Scenario scenario, String user, String escapedPassword, String... options)
            throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "kafka",
                "sasl.mechanism=SCRAM-SHA-512",
                "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user
                        + "\" password=\"" + escapedPassword + "\";"));
        arguments.addAll(List.of(options));
        return scenario.client(arguments.toArray(String[]::new));
    }

    private static String status(Scenario scenario, String pod, String field) {
        return scenario.type(
                "kubectl -n production get pod " + pod + " -o 'jsonpath={.status.containerStatuses[0]." + field + "}'");
    }
}
