package dev.statefulstack.elasticsearch;

import static dev.statefulstack.BadInput.error;
import static dev.statefulstack.BadInput.info;
import static dev.statefulstack.Golden.withoutCalls;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.BadInput;
import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.check.Severity;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.Environment;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ElasticsearchSecurityTest {
    private static final ElasticsearchStack UNDECIDED =
            StatefulStack.elasticsearch("search").namespace("shop");
    private static final ElasticsearchStack TLS =
            UNDECIDED.tls("search-tls").adminPassword("search-elastic", "password");
    private static final ElasticsearchStack SECURE = UNDECIDED.secure().login("orders");

    static Stream<BadInput> mistakes() {
        return Stream.of(
                error(SECURE.insecure(), "option-not-secure", ".insecure()"),
                error(SECURE.monitoringPassword("search-exporter", "password"), "option-not-secure", "read-only user"),
                error(
                        SECURE.config("xpack.security.authc.anonymous.roles", "superuser"),
                        "option-not-secure",
                        "without a password"),
                error(SECURE.env("transport.profiles.client.port", "9500"), "option-not-secure", "ports"),
                error(
                        SECURE.config("xpack.security.authc.realms.native.users.enabled", "false"),
                        "option-not-secure",
                        "its logins"),
                error(
                        SECURE.image("opensearchproject/opensearch:2.19.3"),
                        "es-image-unknown",
                        "is OpenSearch",
                        "StatefulStack.of"),
                error(
                        SECURE.image("registry.example.com/opensearch:3.3.1", ElasticsearchImage.official("8.19.0")),
                        "es-image-opensearch",
                        "StatefulStack.of"),
                error(SECURE.login("elastic"), "login-illegal", "'elastic' is reserved"),
                error(
                        SECURE.login("orders-api"),
                        "es-indices-overlap",
                        "'orders' would own",
                        "'orders-api'",
                        "'orders-app'"),
                error(
                        SECURE.login("shop-api").login("mailer", Grant.read("shop")),
                        "es-indices-overlap",
                        "Grant.read(\"shop\")",
                        "'shop-api'"),
                error(SECURE.login("mailer", Grant.read("Orders")), "es-grant-illegal", "Grant.read(\"Orders\")"),
                error(UNDECIDED.tls("search-tls").login("orders"), "es-login-without-password", ".adminPassword("),
                info(TLS.monitoring(Prometheus.operator()), "exporter-as-administrator", ".monitoringPassword("),
                info(TLS.certificateFrom(Issuer.named("company-ca")), "members-trust-clients-ca", "9300", ".secure()"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsFound(BadInput mistake) {
        mistake.isFoundAt("ElasticsearchSecurityTest\\.java:\\d+");
    }

    static Stream<Environment> shapes() {
        return Stream.of(
                Environment.only(UNDECIDED.secure()),
                Environment.only(TLS.login("orders")),
                Environment.only(
                        SECURE.login("mailer", Grant.write("orders-sent")).dedicatedMasters(3)),
                Environment.only(
                        SECURE.certificateFrom(Issuer.named("company-ca")).monitoring(Prometheus.operator())),
                Environment.only(UNDECIDED.login("orders")).secure().openShift().registry("mirror.example.com"),
                Environment.only(SECURE).development(),
                Environment.only(SECURE).externalSecrets());
    }

    @ParameterizedTest
    @MethodSource("shapes")
    void everyShapeHasTheJobAndNoWarning(Environment shape) {
        assertThat(shape.manifests().findings()).allMatch(finding -> finding.severity() == Severity.INFO);
        assertThat(StatefulStack.lint().text("search.yaml", shape.yaml()).run().findings())
                .allMatch(finding -> finding.severity() == Severity.INFO);
        assertThat(shape.yaml()).contains("name: search-reconcile-", "name: search-resync");
    }

    @Test
    void theNodesCertificateHasItsOwnCa() {
        String yaml = Environment.only(SECURE).externalSecrets().yaml();

        assertThat(objects(yaml, "Certificate"))
                .filteredOn(certificate -> certificate.contains("secretName: search-members\n"))
                .singleElement()
                .asString()
                .contains("name: search-members-ca", "87600h");
    }

    @Test
    void loginsAndMonitoringRestartNoNode() {
        ElasticsearchStack more = SECURE.login("mailer", Grant.read("orders")).monitoring(Prometheus.operator());

        assertThat(objects(more.yaml(), "StatefulSet"))
                .isEqualTo(objects(UNDECIDED.secure().yaml(), "StatefulSet"));
        assertThat(objects(TLS.login("orders").yaml(), "StatefulSet")).isEqualTo(objects(TLS.yaml(), "StatefulSet"));
    }

    @Test
    void planRefusesToSecureEvenASingleNodeThatRuns() {
        Change change = Changes.between(
                Snapshot.ofText("old.yaml", TLS.replicas(1).yaml()),
                Snapshot.ofText("new.yaml", TLS.replicas(1).secure().yaml()));

        assertThat(change.verdicts()).anyMatch(verdict -> verdict.id().equals("secure-changed-on-running-cluster"));
    }

    @Test
    void theLastOfTlsAndInsecureWins() {
        assertThat(withoutCalls(TLS.insecure().yaml()))
                .isEqualTo(withoutCalls(UNDECIDED.insecure().yaml()));
        assertThat(withoutCalls(UNDECIDED.insecure().tls("search-tls").secure().yaml()))
                .isEqualTo(withoutCalls(UNDECIDED.secure().yaml()));
    }

    @Test
    void aClientGetsTheLoginAndTheCa() {
        ClientView view = SECURE.clientView();

        assertThat(SECURE.url()).isEqualTo(view.protocol() + "://" + view).startsWith("https:");
        assertThat(view.ca()).hasToString("key ca.crt of Secret search-tls");
        assertThat(view.username("orders")).hasToString("key username of Secret search-login-orders");
        assertThat(view.password("elastic")).hasToString("key password of Secret search-admin");
    }

    private static List<String> objects(String yaml, String kind) {
        List<String> objects = Stream.of(yaml.split("(?m)^---$", -1))
                .filter(object -> object.contains("\nkind: " + kind + "\n"))
                .toList();
        assertThat(objects).isNotEmpty();
        return objects;
    }
}
