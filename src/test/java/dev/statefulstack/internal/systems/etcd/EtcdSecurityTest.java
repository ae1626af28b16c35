package dev.statefulstack.internal.systems.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.stack.Environment;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** TLS, authentication and logins of an etcd stack. */
class EtcdSecurityTest {
    private static final EtcdStack OPEN = StatefulStack.etcd("etcd").namespace("shop");
    private static final EtcdStack SECURE = OPEN.secure().login("orders").clientsFrom("shop");

    static Stream<Arguments> mistakes() {
        return Stream.of(
                arguments("login-illegal", SECURE.login("root")),
                arguments("login-illegal", SECURE.login("mailer", Grant.read("/orders/"))),
                arguments("option-not-secure", SECURE.env("ETCD_CLIENT_CERT_AUTH", "true")),
                arguments("option-not-secure", SECURE.env("ETCD_TRUSTED_CA_FILE", "/ca.crt")),
                arguments("option-not-secure", SECURE.env("ETCD_LISTEN_CLIENT_HTTP_URLS", "http://0.0.0.0:80")),
                arguments("option-not-secure", SECURE.env("ETCD_ENABLE_V2", "true")),
                arguments("option-not-secure", SECURE.env("ETCD_CONFIG_FILE", "/etcd.yaml")),
                arguments("etcd-flag-and-variable", SECURE.env("ETCD_PEER_CLIENT_CERT_AUTH", "false")),
                arguments("option-without-effect", OPEN.adminPassword("mine", "password")));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsReported(String rule, EtcdStack stack) {
        assertThat(stack.findings()).extracting(Finding::id).contains(rule);
    }

    @Test
    void secureStacksHaveNoWarnings() {
        Environment all = Environment.only(SECURE);
        assertThat(Stream.of(all, all.openShift(), all.development(), Environment.only(OPEN.tls("mine")))
                        .flatMap(environment -> environment.manifests().findings().stream()))
                .allMatch(finding -> finding.severity() == Severity.INFO);
    }

    @Test
    void tlsAloneEncryptsOnlyClientTraffic() {
        assertThat(OPEN.tls("mine").yaml())
                .contains("--listen-client-urls=https:", "--listen-peer-urls=http:", "secretName: mine")
                .doesNotContain("ETCDCTL_USER", "kind: Job");
    }

    @Test
    void clientsGetTheProtocolTheCaAndTheirLogin() {
        ClientView view = SECURE.clientView();
        assertThat(view.protocol()).isEqualTo("https");
        assertThat(view.ca()).hasToString("key ca.crt of Secret etcd-tls");
        assertThat(view.username("orders")).hasToString("key username of Secret etcd-login-orders");
        assertThat(view.password("root")).hasToString("key password of Secret etcd-admin");
    }

    @Test
    void certManagerSignsForEtcdctlInThePod() {
        assertThat(SECURE.certificateFrom(Issuer.named("ca")).yaml()).contains("ipAddresses:\n  - \"127.0.0.1\"\n");
    }

    @Test
    void theStrongestGrantOfAPrefixWins() {
        assertThat(SECURE.login("mailer", Grant.read("orders"), Grant.write("orders"), Grant.read("mailer"))
                        .yaml())
                .contains("mailer readwrite:/mailer/ readwrite:/orders/\n");
    }

    @Test
    void version35HasAnExperimentalFlag() {
        assertThat(SECURE.image("quay.io/coreos/etcd:v3.5.32").yaml())
                .contains("--experimental-peer-skip-client-san-verification");
    }

    @Test
    void theShellComesFromTheMirror() {
        assertThat(Environment.only(SECURE)
                        .registry("mirror.example.com")
                        .yaml()
                        .lines())
                .filteredOn(line -> line.contains(" image: "))
                .anyMatch(line -> line.contains("busybox"))
                .allMatch(line -> line.contains("image: mirror.example.com/"));
    }

    @Test
    void aNewLoginRestartsNoMemberAndAwaitsOnlyTheJob() {
        assertThat(plan(SECURE.login("mailer")))
                .contains("wait job/etcd-reconcile-")
                .doesNotContain("StatefulSet", "job/etcd-resync");
    }

    @Test
    void anotherPasswordOfRootMustBeStoredFirst() {
        assertThat(plan(SECURE.adminPassword("other", "password")))
                .contains("etcdctl user passwd root --interactive=false");
    }

    private static String plan(EtcdStack now) {
        return Changes.between(Snapshot.ofText("old.yaml", SECURE.yaml()), Snapshot.ofText("new.yaml", now.yaml()))
                .text();
    }
}
