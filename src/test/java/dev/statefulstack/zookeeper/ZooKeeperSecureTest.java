package dev.statefulstack.zookeeper;

import static dev.statefulstack.BadInput.error;
import static dev.statefulstack.BadInput.warning;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.BadInput;
import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.stack.Environment;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ZooKeeperSecureTest {
    private static final ZooKeeperStack OPEN = StatefulStack.zookeeper("zk").namespace("shop");
    private static final ZooKeeperStack SECURE = OPEN.secure();

    static Stream<BadInput> mistakes() {
        return Stream.of(
                error(SECURE.login("zookeeper"), "login-illegal", "reserved"),
                error(SECURE.login("app", Grant.write("statefulstack")), "zookeeper-grant-reserved", "/statefulstack"),
                error(SECURE.image("zookeeper:3.8.4"), "zookeeper-tls-version-too-old", "3.9"),
                error(SECURE.tls("zk-admin"), "option-not-secure", "another certificate"),
                error(SECURE.env("ZOO_ADMINSERVER_ENABLED", "true"), "option-not-secure", "without TLS"),
                warning(SECURE.adminPassword("zk", "password"), "option-without-effect", "zk-admin"),
                warning(OPEN.withoutNetworkPolicy(), "zookeeper-admin-server-open", "8080"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsFoundAtItsLine(BadInput mistake) {
        mistake.isFoundAt("ZooKeeperSecureTest\\.java:\\d+");
    }

    @Test
    void aLoginHasACertificateAndNoPassword() {
        ZooKeeperStack stack = SECURE.login("orders");
        ClientView view = stack.clientView();
        assertThat(view.certificate("orders")).hasToString("key tls-combined.pem of Secret zk-login-orders");
        assertThat(view.ca()).hasToString("key ca.crt of Secret zk-tls");
        assertThatThrownBy(() -> view.password("orders")).hasMessageContaining(".certificate(user)");
        assertThat(stack.requirements()).noneMatch(each -> each.keys().containsKey("password"));
        assertThat(stack.findings()).allMatch(finding -> finding.severity() == Severity.INFO);
    }

    @Test
    void aLoginGetsItsWidestPermissionsOnEachZnode() {
        assertThat(SECURE.login("a", Grant.write("b"), Grant.read("b"), Grant.read("c"), Grant.read("a"))
                        .yaml())
                .containsSubsequence("a a cdrwa\n", "b a cdrw\n", "c a r\n");
    }

    @Test
    void jmxIsOffOnlyInASecureStackThatDoesNotConfigureIt() {
        String off = "name: JMXDISABLE\\s+value: \"true\"";
        assertThat(SECURE.yaml()).containsPattern(off);
        assertThat(List.of(
                        OPEN,
                        OPEN.tls("zk-tls"),
                        OPEN.secure(Phase.SWITCH),
                        SECURE.env("JMXPORT", "9010"),
                        SECURE.env("JMXDISABLE", "false")))
                .allSatisfy(stack -> assertThat(stack.yaml()).doesNotContainPattern(off));
    }

    @Test
    void aNewLoginRestartsNoServer() {
        assertThat(Changes.between(
                                Snapshot.ofText("old", SECURE.yaml()),
                                Snapshot.ofText("new", SECURE.login("orders").yaml()))
                        .has(List.of(Effect.ROLLS, Effect.AT_RISK)))
                .isFalse();
    }

    @Test
    void theCompanysIssuerSignsOnlyWhatClientsSee() {
        String yaml = Environment.of("production", SECURE.login("orders").certificateFrom(Issuer.ofCluster("company")))
                .externalSecrets()
                .yaml();
        List<String> certificates = Snapshot.ofText("all", yaml).documents().stream()
                .filter(document -> document.kind().equals("Certificate"))
                .map(document -> Nodes.text(document.root(), "spec", "secretName") + " by "
                        + Nodes.text(document.root(), "spec", "issuerRef", "name"))
                .toList();
        assertThat(certificates)
                .contains(
                        "zk-tls by company",
                        "zk-admin by zk-logins-ca",
                        "zk-login-orders by zk-logins-ca",
                        "zk-members by zk-members-ca");
        assertThat(yaml).contains("commonName: admin\n", "commonName: orders\n");
    }
}
