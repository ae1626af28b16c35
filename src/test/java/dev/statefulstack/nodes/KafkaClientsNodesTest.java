package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.kafka.ExternalAccess;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Grant;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Grants, lag and certificate logins, with Java's client and librdkafka, on a Confluent broker that the last release has set up. */
@Tag("extended")
class KafkaClientsNodesTest {
    private static final String SCRAM = "kafka.production.svc.cluster.local:9096";
    private static final String MTLS = "kafka.production.svc.cluster.local:9099";
    private static final String UID = "kubectl -n production get pod kafka-0 -o jsonpath={.metadata.uid}";

    private static final KafkaStack BASE = Refusals.withTestClients(StatefulStack.kafka("kafka")
            .namespace("production")
            .image("confluentinc/cp-kafka:8.2.0")
            .replicas(1)
            .cpu("100m")
            .memory("1Gi")
            .secure()
            .config("offsets.topic.num.partitions", "1")
            .config("transaction.state.log.num.partitions", "1")
            .login("orders")
            .topic("orders.paid", 1));

    private static final KafkaStack GRANTED = BASE.topic("mail-out", 1)
            .topic("private", 1)
            .consumerLag()
            .login(
                    "mailer",
                    Grant.readPrefix("orders."),
                    Grant.writePrefix("mail-"),
                    Grant.group("legacy"),
                    Grant.transactionalIdPrefix("tx-"));

    private Scenario scenario;
    private Client kcat;

    /** Prints the first manifests. The test runs it with the last release's library. */
    public static void main(String[] arguments) {
        System.out.print(BASE.login("gone").yaml());
    }

    @Test
    void clientsHaveWhatTheyAreGrantedAndNoMore() throws IOException {
        try (Scenario opened = new Scenario("kafka", "cp-kafka", "kcat")) {
            scenario = opened;
            scenario.start(scenario.type(PackedCommand.lastRelease().java(KafkaClientsNodesTest.class)));
            kcat = scenario.shell("test/kcat:1");
            copy("kafka-tls", "ca.crt", "/tmp/ca");
            Client admin = scram("admin", "kafka-admin");
            for (String value : List.of("a", "b", "c", "d", "e")) {
                admin.ask("put", SCRAM, "orders.paid", value);
            }
            assertThat(admin.insist("consume", SCRAM, "orders.paid", "legacy", "1"))
                    .isEqualTo("[a]");
            theNewJobContinuesTheLedger(admin);
            grants();
            lag(admin);
            admin.end();
            certificates();
        }
    }

    private void theNewJobContinuesTheLedger(Client admin) {
        scenario.update("today's manifests", BASE.login("gone").yaml());
        String uid = scenario.type(UID);
        assertThat(admin.ask("users", SCRAM)).isEqualTo("[admin, gone, orders]");
        scenario.update("new grants", GRANTED.yaml());
        assertThat(scenario.type(UID)).isEqualTo(uid);
        assertThat(admin.ask("users", SCRAM)).isEqualTo("[admin, mailer, monitoring, orders]");
        assertThat(Stream.of(admin.ask("all", SCRAM, "_statefulstack").split(" ", -1))
                        .filter(item -> item.startsWith("password|orders|"))
                        .distinct())
                .as("both Jobs compute the same hash")
                .hasSize(1);
        assertThat(scenario.type("kubectl -n production exec kafka-0 -c kafka -- java --list-modules"))
                .contains("java.base")
                .doesNotContain("jdk.compiler");
    }

    private void grants() throws IOException {
        Client mailer = scram("mailer", "kafka-login-mailer");
        assertThat(mailer.ask("consume", SCRAM, "orders.paid", "legacy", "1")).isEqualTo("[b]");
        refuses(mailer, "GroupAuthorization", "consume", SCRAM, "orders.paid", "legacy2", "1");
        refuses(mailer, "TopicAuthorization", "all", SCRAM, "private");
        mailer.insist("transact", SCRAM, "mail-out", "tx-1");
        refuses(mailer, "TransactionalIdAuthorization", "transact", SCRAM, "mail-out", "other");
        refuses(mailer, "TopicAuthorization", "put", SCRAM, "orders.paid", "forged");
        mailer.end();
        kcatReadsOnlyOrders(kcatAs("mailer", "kafka-login-mailer"));
    }

    private void lag(Client admin) {
        assertThat(scenario.type("statefulstack status kafka -n production --timeout 5m"))
                .containsPattern("legacy +orders.paid +3 +0");
        scenario.eventually(
                "the exporter has the lag",
                () -> assertThat(
                                kcat.ask(
                                        "exec 3<>/dev/tcp/kafka-lag/9308; printf 'GET /metrics HTTP/1.0\\r\\n\\r\\n' >&3; cat <&3"))
                        .contains(
                                "kafka_consumergroup_lag{consumergroup=\"legacy\",partition=\"0\",topic=\"orders.paid\"} 3"));
        assertThat(admin.ask("acls", SCRAM).split(", ", -1))
                .filteredOn(acl -> acl.contains("User:monitoring"))
                .containsExactly("User:monitoring DESCRIBE GROUP *", "User:monitoring DESCRIBE TOPIC *");
        String monitoring = kcatAs("monitoring", "kafka-monitoring");
        assertThat(kcat.ask(monitoring + " -L")).contains("orders.paid");
        refuses(kcat, "authorization failed", monitoring + " -C -e -t orders.paid");
    }

    /** The login has the stack's name, which is also the common name of the members. */
    private void certificates() throws IOException {
        String node = scenario.type("kubectl -n production get pod kafka-0 -o jsonpath={.status.hostIP}");
        KafkaStack stack = GRANTED.certificateLogin("kafka")
                .login("kafka", Grant.readPrefix("orders."))
                .external(ExternalAccess.nodePorts(node, 31100))
                .externalCertificateLogins();
        scenario.update("a certificate login", stack.yaml());
        Client first = withCertificate("kafka-certificate-kafka.1");
        for (String address : List.of(MTLS, stack.externalBootstrapServers())) {
            assertThat(first.insist("all", address, "orders.paid")).isEqualTo("[a, b, c, d, e]");
            refuses(first, "TopicAuthorization", "all", address, "private");
            kcatReadsOnlyOrders(kcatWith("kafka-certificate-kafka.1", address));
        }
        refuses(kcat, "SSL", kcatWith("kafka-members", MTLS) + " -L");
        refuses(kcat, "authorization failed", kcatWith("kafka-logins-trust", MTLS) + " -C -e -t orders.paid");
        // Only a member passes the NetworkPolicy of the members' port.
        String asMember =
                "kubectl -n production exec kafka-0 -c kafka -- bash -c 'cd /etc/statefulstack; cat KEY/tls.{key,crt} >/tmp/key;"
                        + " KAFKA_HEAP_OPTS=-Xmx128m kafka-topics --list --bootstrap-server kafka-0.kafka-headless.production.svc.cluster.local:9097 --command-config"
                        + " <(printf \"%s\\n\" security.protocol=SSL ssl.{key,trust}store.type=PEM ssl.keystore.location=/tmp/key ssl.truststore.location=members-tls/ca.crt)' 2>&1";
        assertThat(scenario.type(asMember.replace("KEY", "members-tls"))).contains("private");
        assertThat(scenario.run(asMember.replace("KEY", "logins-trust")).out()).contains("SslAuthenticationException");

        String uid = scenario.type(UID);
        scenario.update(
                "the certificate is revoked", stack.certificateLogin("kafka", 2).yaml());
        kcatReadsOnlyOrders(kcatWith("kafka-certificate-kafka.2", MTLS));
        refuses(first, "TopicAuthorization", "all", MTLS, "orders.paid");
        assertThat(scenario.type(UID)).isEqualTo(uid);

        String former = kcatWith("kafka-certificate-kafka.2", MTLS);
        scenario.type("statefulstack secrets manifests.yaml --rotate kafka-logins-ca --yes");
        refuses(kcat, "SSL", former + " -L");
        scenario.update(
                "one more broker",
                stack.certificateLogin("kafka", 2).moreBrokers(1).yaml());
        kcatReadsOnlyOrders(kcatWith("kafka-certificate-kafka.2", node + ":32100"));
    }

    private void kcatReadsOnlyOrders(String command) {
        assertThat(kcat.insist(command + " -C -e -t orders.paid")).contains("a b c d e");
        refuses(kcat, "authorization failed", command + " -C -e -t private");
    }

    private void refuses(Client client, String error, String... command) {
        // The message begins with the command.
        scenario.eventually(
                error,
                () -> assertThatThrownBy(() -> client.ask(command))
                        .hasMessageMatching("(?s).*: failed.*" + error + ".*"));
    }

    private String kcatAs(String user, String secret) {
        return kcatAt(SCRAM) + "sasl_ssl -X sasl.mechanism=SCRAM-SHA-512 -X sasl.username=" + user
                + " -X sasl.password=" + scenario.secret(secret, "password");
    }

    private String kcatWith(String secret, String address) {
        copy(secret, "tls.crt", "/tmp/crt");
        copy(secret, "tls.key", "/tmp/key");
        return kcatAt(address) + "ssl -X ssl.certificate.location=/tmp/crt -X ssl.key.location=/tmp/key";
    }

    private static String kcatAt(String address) {
        return "timeout 60 kcat -b " + address + " -X ssl.ca.location=/tmp/ca -X security.protocol=";
    }

    private void copy(String secret, String key, String path) {
        kcat.ask("printf %b '" + value(secret, key).replace("\n", "\\n") + "' >" + path);
    }

    private String value(String secret, String key) {
        return scenario.secret(secret, "'" + key.replace(".", "\\.") + "'");
    }

    private Client scram(String user, String secret) throws IOException {
        return scenario.client(KafkaNodesTest.scram(scenario, user, scenario.secret(secret, "password")));
    }

    private Client withCertificate(String secret) throws IOException {
        return scenario.client(
                "kafka",
                "security.protocol=SSL",
                "ssl.truststore.type=PEM",
                "ssl.truststore.certificates=" + value("kafka-tls", "ca.crt"),
                "ssl.keystore.type=PEM",
                "ssl.keystore.key=" + value(secret, "tls.key"),
                "ssl.keystore.certificate.chain=" + value(secret, "tls.crt"));
    }
}
