package dev.statefulstack.internal.systems.postgresql.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.postgresql.PostgreSqlStack;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class PostgreSqlSecurityTest {
    private static final PostgreSqlStack PLAIN =
            StatefulStack.postgresql("shop").namespace("production");
    private static final PostgreSqlStack SECURE = PLAIN.secure().clientsFrom("shop");
    private static final EtcdStack ETCD = StatefulStack.etcd("etcd").namespace("production");

    private static List<Finding> warnings(PostgreSqlStack stack) {
        return stack.findings().stream()
                .filter(finding -> finding.severity() != Severity.INFO)
                .toList();
    }

    private static List<HasMetadata> statefulSets(PostgreSqlStack stack) {
        return stack.resources().stream().filter(StatefulSet.class::isInstance).toList();
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of(SECURE.hba("host all all 10.0.0.0/8 trust"), "without a password"),
                Arguments.of(SECURE.hba("hostssl all reports all cert"), "trust only that of the members"),
                Arguments.of(SECURE.config("ssl_ca_file", "/etc/patroni/tls/ca.crt"), "members from strangers"),
                Arguments.of(SECURE.database("metrics", "monitoring", "s", "k"), "exporter's user"),
                Arguments.of(SECURE.leaderIn(ETCD.clientView()), "has no authentication"),
                Arguments.of(PLAIN.leaderIn(ETCD.secure().login("other").clientView()), ".login(\"shop\") on the etcd"),
                Arguments.of(PLAIN.login("standby"), "reserved"),
                Arguments.of(PLAIN.login("template1"), "reserved"),
                Arguments.of(PLAIN.login("orders", Grant.read("postgres")), "PostgreSQL reserves"),
                Arguments.of(PLAIN.login("orders", Grant.write("x".repeat(58))), "up to 57"),
                Arguments.of(PLAIN.login("orders").database("orders", "other", "s", "k"), "keep one of the calls"),
                Arguments.of(PLAIN.login("orders").database("other", "orders.2", "s", "k"), "the login 'orders'"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("mistakes")
    void aMistakeHasOneFinding(PostgreSqlStack stack, String words) {
        assertThat(warnings(stack)).singleElement().asString().contains(words);
    }

    @Test
    void loginsRestartNoServer() {
        for (PostgreSqlStack stack : List.of(PLAIN, SECURE)) {
            PostgreSqlStack changed = stack.login("orders").login("mailer", Grant.write("orders"));

            assertThat(warnings(changed)).isEmpty();
            assertThat(statefulSets(changed)).isEqualTo(statefulSets(stack));
        }
    }

    @Test
    void aGrantCanNameADatabaseThatThePrimaryCreates() {
        PostgreSqlStack stack =
                SECURE.database("Stock", "stock", "stock-db", "password").login("orders", Grant.read("Stock"));

        assertThat(warnings(stack)).isEmpty();
        assertThat(stack.yaml().replaceAll("\\s", ""))
                .contains(
                        "\"grants\":[[\"Stock\",\"read\"]]",
                        "\"databases\":{\"Stock\":\"stock\"}",
                        "\"closesAll\":true");
    }

    @Test
    void clientsGetTheCaAndTheirLogin() {
        ClientView view = SECURE.login("orders").clientView();

        assertThat(view.jdbcUrl("orders")).endsWith("&sslmode=verify-full");
        assertThat(view.ca().secret()).isEqualTo("shop-tls");
        assertThat(view.password("orders").secret()).isEqualTo("shop-login-orders");
        assertThat(view.username("orders")).isInstanceOf(Env.SecretKey.class);
        assertThat(view.password("postgres").secret()).isEqualTo("shop");
    }

    @Test
    void patroniUsesItsLoginInASecureEtcd() {
        PostgreSqlStack stack = SECURE.leaderIn(ETCD.secure().login("shop").clientView());

        assertThat(warnings(stack)).isEmpty();
        assertThat(stack.yaml())
                .contains(
                        "\"namespace\": \"/shop/patroni/production/\"",
                        "PATRONI_ETCD3_CACERT",
                        "name: etcd-login-shop",
                        "path: ca.crt\n          secretName: etcd-tls");
    }

    @Test
    void onlyASecureStackHasAnExporterWithoutSuperuser() {
        assertThat(PLAIN.monitoring(Prometheus.operator()).findings())
                .extracting(Finding::id)
                .contains("exporter-as-administrator");
        assertThat(SECURE.monitoring(Prometheus.operator()).findings()).isEmpty();
    }

    @Test
    void aPrometheusWithoutOperatorScrapesPatroniWithTls() {
        assertThat(SECURE.monitoring(Prometheus.withoutOperator()).yaml())
                .containsOnlyOnce("scheme: https")
                .containsPattern("shop/patroni\\s+scheme: https\\s+tls_config:\\s+insecure_skip_verify: true");
    }

    /** From 3.13 on, Python's default rejects a CA that a plain {@code openssl req -x509} has made. */
    @Test
    void scriptsAndTheHealthCheckAcceptACaWithoutKeyUsage() {
        String yaml = StatefulStack.postgresql("db").namespace("shop").secure().yaml();
        Workload set =
                Workload.statefulSetsIn(Snapshot.ofText("db", yaml).documents()).getFirst();

        for (String code :
                List.of(yaml, PatroniHealth.of(Server.of(set)).program().toString())) {
            assertThat(Stream.of(code.split("create_default_context", -1)).skip(1))
                    .isNotEmpty()
                    .allMatch(rest -> rest.contains("verify_flags &= ~ssl.VERIFY_X509_STRICT"));
        }
    }
}
