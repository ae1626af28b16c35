package dev.statefulstack.kafka;

import static dev.statefulstack.BadInput.error;
import static dev.statefulstack.BadInput.warning;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.BadInput;
import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.check.Severity;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.stack.Environment;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class KafkaSecureTest {
    private static final KafkaStack OPEN = StatefulStack.kafka("kafka").namespace("shop");
    private static final KafkaStack SECURE = OPEN.secure();

    static Stream<BadInput> mistakes() {
        return Stream.of(
                error(SECURE.listener("LEGACY", 9092), "option-not-secure", "without authentication"),
                error(SECURE.internalTls("brokers"), "option-not-secure", "members' certificate"),
                error(SECURE.memberPasswords("members"), "option-not-secure", "by passwords"),
                error(SECURE.tls("kafka-members"), "option-not-secure", "gives clients"),
                error(SECURE.config("allow.everyone.if.no.acl.found", "true"), "option-not-secure", "authorizes"),
                error(SECURE.env("KAFKA_AUTHORIZER_CLASS_NAME", "my.Own"), "option-not-secure", "authorizes"),
                error(SECURE.env("KAFKA_SUPER_USERS", "User:ops"), "kafka-config-computed", ".config(\"super.users\""),
                error(SECURE.scram("users", "admin"), "kafka-user-declared-twice", "the administrator"),
                error(SECURE.login("orders").plain("users", "orders"), "kafka-user-declared-twice", "a login"),
                error(SECURE.certificateLogin("a", 0), "kafka-certificate-login-illegal", "count from 1"),
                error(SECURE.certificateLogin("admin"), "login-illegal", "reserved"),
                error(
                        OPEN.secure(Phase.PREPARE).certificateLogin("a"),
                        "kafka-certificate-login-illegal",
                        "last phase"),
                error(SECURE.certificateLogin("a").clientPort(9099), "port-duplicate", "9099"),
                warning(SECURE.externalCertificateLogins(), "option-without-effect", ".external"),
                error(SECURE.clientPort(9097), "port-duplicate", "9097"),
                error(OPEN.tls("t").plain("users", "a").login("orders"), "kafka-login-without-scram", ".secure()"),
                warning(OPEN.tls("t").scram("users", "a").login("orders"), "kafka-login-without-acls", ".secure()"),
                warning(OPEN.adminPassword("admin", "password"), "option-without-effect", ".secure()"),
                warning(OPEN.memberPasswords("members"), "kafka-controller-password-in-clear", "CONTROLLER"),
                warning(
                        OPEN.tls("t").certificateFrom(Issuer.ofCluster("company-ca")),
                        "kafka-members-share-ca",
                        "company-ca"),
                warning(OPEN.tls("t").clientCertificates(), "kafka-members-share-ca", "the clients' CA"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsFoundAtItsLine(BadInput mistake) {
        mistake.isFoundAt("KafkaSecureTest\\.java:\\d+");
    }

    static Stream<KafkaStack> shapes() {
        return Stream.of(
                SECURE,
                SECURE.certificateLogin("a")
                        .userQuota("a", "request_percentage", "50")
                        .external(ExternalAccess.loadBalancers("kafka-{id}.example.com"))
                        .externalCertificateLogins(),
                SECURE.tls("company-tls").adminPassword("ops", "kafka"),
                SECURE.dedicatedControllers(3).kubernetesVersion("1.35").racksFromZones(),
                SECURE.moreBrokers(2).external(ExternalAccess.loadBalancers("kafka-{id}.example.com")),
                SECURE.image("apache/kafka:3.9.2")
                        .allow("image-vulnerable", "the test is about older versions")
                        .scram("users", "legacy")
                        .clientCertificates(),
                SECURE.image("apache/kafka:4.0.0").allow("image-vulnerable", "the test is about older versions"));
    }

    @ParameterizedTest
    @MethodSource("shapes")
    void aSecureStackHasNoWarningAndNoPlaintextListener(KafkaStack stack) {
        assertThat(stack.findings()).allMatch(finding -> finding.severity() == Severity.INFO);
        assertThat(stack.yaml()).contains("MEMBERS:SSL", "QUORUM:SSL").doesNotContain("PLAINTEXT");
    }

    @Test
    void clientsGetTheSecurePortAndTheirCredentials() {
        ClientView view = SECURE.login("orders").clientView();
        assertThat(view.address())
                .isEqualTo("kafka.shop.svc.cluster.local:9096")
                .isEqualTo(SECURE.bootstrapServers());
        assertThat(view.protocol()).isEqualTo("SASL_SSL");
        assertThat(view.mechanism("orders")).isEqualTo("SCRAM-SHA-512");
        assertThat(view.ca().secret()).isEqualTo("kafka-tls");
        assertThat(view.password("orders").secret()).isEqualTo("kafka-login-orders");
        assertThat(view.password("admin").secret()).isEqualTo("kafka-admin");
    }

    @Test
    void moreSuperUsersJoinTheMembersAndTheAdministrator() {
        assertThat(SECURE.config("super.users", "User:ops").yaml()).contains("User:CN=kafka;User:admin;User:ops");
    }

    @Test
    void anApplicationGetsItsCertificateAndNoPassword() {
        KafkaStack kafka = SECURE.certificateLogin("orders", 2).certificateLogin("orders");
        var orders = StatefulStack.deployment("orders")
                .namespace("shop")
                .image("example.com/orders:1")
                .uses(kafka);
        String file = "/etc/statefulstack/servers/kafka/certificate/tls-combined.pem";

        assertThat(Environment.only(kafka, orders.springBoot()).yaml())
                .containsPattern("SPRING_KAFKA_SSL_KEY_?STORE_?LOCATION\\s+value: file:" + file)
                .contains("value: kafka.shop.svc.cluster.local:9099", "secretName: kafka-certificate-orders.2")
                .doesNotContain("kafka-login-orders", "orders.1");
        assertThat(Environment.only(kafka, orders.quarkus()).yaml())
                .containsPattern("KAFKA_SSL_KEYSTORE_LOCATION\\s+value: " + file)
                .containsPattern("KAFKA_SECURITY_PROTOCOL\\s+value: SSL");
    }

    @Test
    void certManagerIssuesLoginsFromTheirOwnCa() {
        String yaml = Environment.only(SECURE.certificateLogin("orders").certificateFrom(Issuer.ofCluster("company")))
                .externalSecrets()
                .yaml();

        assertThat(yaml.split("(?m)^---$", -1))
                .filteredOn(object -> object.contains("commonName: orders.1") || object.contains("commonName: nobody"))
                .hasSize(2)
                .allSatisfy(object -> assertThat(object)
                        .contains("name: kafka-logins-ca", "CombinedPEM", "PKCS8")
                        .doesNotContain("company"));
    }

    @Test
    void aRevocationAndAnotherLoginRestartNoBroker() {
        KafkaStack first = SECURE.certificateLogin("orders");
        Change change = Changes.between(
                Snapshot.ofText("old", first.yaml()),
                Snapshot.ofText(
                        "new",
                        first.certificateLogin("orders", 2)
                                .certificateLogin("mailer")
                                .yaml()));

        assertThat(change.text()).contains("the former certificate is revoked: orders");
        assertThat(change.has(List.of(Effect.ROLLS, Effect.AT_RISK, Effect.IGNORED, Effect.REJECTED)))
                .as(change.text())
                .isFalse();
    }
}
