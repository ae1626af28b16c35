package dev.statefulstack.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.ClientView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Apache Kafka from the manifests that were approved. */
class KafkaBootTest {
    private static final String VOTERS = KafkaProof.members("kafka", "kafka-headless", 0, 3, 9093);
    private static final String BROKERS = KafkaProof.members("kafka", "kafka-headless", 0, 3, 9092);

    /** Confluent's scripts around Apache's jars of 3.9: the ones of 7.6 are on no public repository. */
    @Test
    @Tag("release")
    void confluentsImage() throws Exception {
        try (Cluster cluster = new Cluster("kafka-confluent")) {
            cluster.apply(Golden.read("kafka", "combined-confluent-7.6-plaintext"));
            KafkaProof proof = new KafkaProof(cluster, cluster.client("kafka"), "kafka", VOTERS, BROKERS);
            proof.formed();
            proof.everyControllerSeesTheSame("kafka");
        }
    }

    @Test
    @Tag("release")
    void dedicatedControllers() throws Exception {
        try (Cluster cluster = new Cluster("kafka-dedicated")) {
            KafkaProof proof = formDedicatedControllers(cluster, "dedicated-apache-4.4-plaintext");
            proof.aLostMemberDoesNotStopWrites();
            proof.aLostControllerDoesNotStopWrites("kafka-controller");
            proof.aRollingRestartLosesNothing("kafka-controller", "kafka-broker");
        }
    }

    @Test
    @Tag("release")
    void dedicatedControllersOfTheOldestVersion() throws Exception {
        try (Cluster cluster = new Cluster("kafka-dedicated-oldest")) {
            formDedicatedControllers(cluster, "dedicated-apache-3.9-plaintext");
        }
    }

    private static KafkaProof formDedicatedControllers(Cluster cluster, String golden) throws Exception {
        cluster.apply(Golden.read("kafka", golden));
        KafkaProof proof = new KafkaProof(
                cluster,
                cluster.client("kafka"),
                "kafka-broker",
                KafkaProof.members("kafka-controller", "kafka-controller-headless", 0, 3, 9093),
                KafkaProof.members("kafka-broker", "kafka-broker-headless", 100, 5, 9092));
        proof.formed();
        proof.everyControllerSeesTheSame("kafka-controller");
        return proof;
    }

    @Test
    void tls() throws Exception {
        List<String> names = StatefulStack.kafka("kafka")
                .namespace("production")
                .replicas(3)
                .tls("kafka-tls")
                .certificateNames();
        Certificates certificates = new Certificates(names);
        Map<String, String> certificate = certificates.secret();
        try (Cluster cluster = new Cluster("kafka-tls")) {
            cluster.secret("production", "kafka-tls", certificate);
            cluster.apply(Golden.read("kafka", "combined-apache-4.4-mutual-tls"));
            Client client = cluster.client(
                    "kafka",
                    "security.protocol=SSL",
                    "ssl.truststore.type=PEM",
                    "ssl.truststore.certificates=" + certificate.get("ca.crt"),
                    "ssl.keystore.type=PEM",
                    "ssl.keystore.key=" + certificate.get("tls.key"),
                    "ssl.keystore.certificate.chain=" + certificate.get("tls.crt"));
            KafkaProof proof = new KafkaProof(cluster, client, "kafka", VOTERS, BROKERS);
            proof.formed();

            Client withoutCertificate = cluster.client(
                    "kafka",
                    "security.protocol=SSL",
                    "ssl.truststore.type=PEM",
                    "ssl.truststore.certificates=" + certificate.get("ca.crt"));
            assertThatThrownBy(() -> withoutCertificate.ask("brokers", KafkaProof.BOOTSTRAP))
                    .hasMessageContaining("SSL");

            List<String> more = new ArrayList<>(names);
            more.add("kafka.example.com");
            certificates.renew(more);
            cluster.secret("production", "kafka-tls", certificates.secret());
            cluster.runNow("kafka-certificates", Await.LONG);
            for (Pod broker : cluster.podsOf("kafka")) {
                for (int port : List.of(9091, 9092)) {
                    Await.success(broker.name() + " shows the renewed certificate", Await.LONG, () -> {
                        assertThat(Certificates.shownBy(broker.address(), port)).isEqualTo(certificates.certificate());
                        return "";
                    });
                }
                assertThat(broker.restarts()).isZero();
            }
            proof.aLostMemberDoesNotStopWrites();
        }
    }

    /** All that it knows of the servers is what clientView() says. */
    @Test
    @Tag("release")
    void anApplicationConnectsWithTlsAndItsPassword() throws Exception {
        KafkaStack kafka = StatefulStack.kafka("kafka")
                .namespace("production")
                .replicas(3)
                .tls("kafka-tls")
                .scram("kafka-users", "orders", "billing");
        ClientView view = kafka.clientView();
        CustomStack orders = StatefulStack.of("orders")
                .namespace("production")
                .image("boot/client:1")
                .user(1000)
                .memory("384Mi")
                .port("http", 8080)
                .env("KAFKA_SECURITY_PROTOCOL", view.protocol())
                .env("KAFKA_SASL_MECHANISM", view.mechanism("orders"))
                .env("KAFKA_PASSWORD", view.password("orders"))
                .secretFile("/etc/kafka/ca.crt", view.ca())
                .arg("client")
                .arg("kafka")
                .arg("security.protocol=$(KAFKA_SECURITY_PROTOCOL)")
                .arg("ssl.truststore.type=PEM")
                .arg("ssl.truststore.location=/etc/kafka/ca.crt")
                .arg("sasl.mechanism=$(KAFKA_SASL_MECHANISM)")
                .arg("sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required"
                        + " username=\"orders\" password=\"$(KAFKA_PASSWORD)\";");
        try (Cluster cluster = new Cluster("kafka-application")) {
            cluster.secret("production", "kafka-tls", new Certificates(kafka.certificateNames()).secret());
            cluster.secret("production", "kafka-users", Map.of("orders", "o-password", "billing", "b-password"));
            cluster.apply(kafka.yaml());
            cluster.awaitReady(Await.LONG);

            assertThat(cluster.clientOf(orders.yaml(), "orders").ask("brokers", view.address()))
                    .isEqualTo(BROKERS);
            String anotherPassword = orders.withoutEnv("KAFKA_PASSWORD")
                    .env("KAFKA_PASSWORD", view.password("billing"))
                    .yaml();
            Client wrong = cluster.clientOf(anotherPassword, "orders");
            assertThatThrownBy(() -> wrong.ask("brokers", view.address()))
                    .hasMessageContaining("SaslAuthenticationException");
        }
    }

    @Test
    void scramUsersFromTheJob() throws Exception {
        String yaml = withUsers("apache/kafka:4.4.0");
        assertThat(yaml).isEqualTo(Golden.read("kafka", "combined-apache-4.4-scram"));
        theUsersLogIn("kafka-scram", yaml);
    }

    @Test
    @Tag("release")
    void scramUsersFromTheJobOfTheOldestVersion() {
        theUsersLogIn("kafka-scram-oldest", withUsers("apache/kafka:3.9.1"));
    }

    private static String withUsers(String image) {
        return StatefulStack.kafka("kafka")
                .namespace("production")
                .replicas(3)
                .image(image)
                .scram("kafka-users", "alice", "bob")
                .yaml();
    }

    private static void theUsersLogIn(String name, String yaml) {
        try (Cluster cluster = new Cluster(name)) {
            // What a shell or a properties file could take for something else.
            cluster.secret("production", "kafka-users", Map.of("alice", "a\\b c$d'e\"f,g]=h", "bob", "b"));
            cluster.apply(yaml);
            KafkaProof proof = new KafkaProof(
                    cluster, cluster.client(login("alice", "a\\\\b c$d'e\\\"f,g]=h")), "kafka", VOTERS, BROKERS);
            proof.formed();
            cluster.client(login("bob", "b")).ask("brokers", KafkaProof.BOOTSTRAP);

            Client wrong = cluster.client(login("bob", "another"));
            assertThatThrownBy(() -> wrong.ask("brokers", KafkaProof.BOOTSTRAP))
                    .hasMessageContaining("SaslAuthenticationException");
        }
    }

    private static String[] login(String user, String escapedPassword) {
        return new String[] {
            "kafka",
            "security.protocol=SASL_PLAINTEXT",
            "sasl.mechanism=SCRAM-SHA-512",
            "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user
                    + "\" password=\"" + escapedPassword + "\";"
        };
    }
}
