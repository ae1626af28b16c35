package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.stack.StackBase;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real servers start with nothing but what {@code statefulstack secrets} generates. */
@Tag("extended")
class SecretsNodesTest {
    private static final String JOBS_END =
            "kubectl -n production wait jobs --all --for=condition=Complete --timeout=10m";

    @Test
    void kafkaAlsoReloadsARenewedCertificate() throws IOException {
        try (Scenario scenario = new Scenario("kafka")) {
            start(
                    scenario,
                    StatefulStack.kafka("db")
                            .replicas(1)
                            .tls("db-tls")
                            .scram("db-users", "orders")
                            .memberPasswords("db-members")
                            .clusterIdFrom("db-id", "id"),
                    "9092");
            scenario.type(JOBS_END);
            scenario.type("statefulstack secrets --renew generated.yaml");
            fetchCertificates(scenario);
            scenario.eventually(
                    "the new certificate is in the pod",
                    () -> scenario.type("kubectl -n production exec db-0 -c kafka --"
                            + " cat /etc/statefulstack/tls/client/tls.crt | cmp - tls.crt"));
            scenario.type("kubectl -n production create job reload --from=cronjob/db-certificates\n" + JOBS_END);
            scenario.awaitCertificate("db-0", 9092);
        }
    }

    @Test
    void postgreSqlReplicates() throws IOException {
        try (Scenario scenario = new Scenario("postgresql")) {
            start(
                    scenario,
                    StatefulStack.postgresql("db")
                            .replicas(2)
                            .cpu("100m")
                            .memory("512Mi")
                            .tls("db-tls"),
                    "5432 -starttls postgres");
            scenario.type("kubectl -n production delete secret db");
            assertThat(scenario.run("statefulstack secrets --create generated.yaml")
                            .out())
                    .contains("refused  production/db: password, replication-password");
        }
    }

    @Test
    void valkeyReplicates() throws IOException {
        try (Scenario scenario = new Scenario("valkey")) {
            start(scenario, StatefulStack.valkey("db").replicas(2).tls("db-tls"), "6379");
        }
    }

    @Test
    void rabbitMqStarts() throws IOException {
        try (Scenario scenario = new Scenario("rabbitmq")) {
            start(scenario, StatefulStack.rabbitmq("db").replicas(1).tls("db-tls"), "5671");
        }
    }

    private static void start(Scenario scenario, StackBase<?> stack, String portAndOptions) {
        String yaml = stack.namespace("production").yaml();
        scenario.type("statefulstack secrets --create " + scenario.file("generated.yaml", yaml));
        scenario.start(yaml);
        fetchCertificates(scenario);
        if (GivenCluster.skips("the check of the certificate", "it connects to a pod's address")) {
            return;
        }
        String address = scenario.type("kubectl -n production get pod db-0 -o jsonpath={.status.podIP}");
        assertThat(scenario.run("openssl s_client -CAfile ca.crt -x509_strict -verify_hostname"
                                + " db-0.db-headless.production.svc.cluster.local -connect " + address + ":"
                                + portAndOptions + " </dev/null")
                        .out())
                .contains("Verification: OK", "BEGIN CERTIFICATE");
    }

    private static void fetchCertificates(Scenario scenario) {
        scenario.file("tls.crt", scenario.secret("db-tls", "'tls\\.crt'"));
        scenario.file("ca.crt", scenario.secret("db-tls", "'ca\\.crt'"));
    }
}
