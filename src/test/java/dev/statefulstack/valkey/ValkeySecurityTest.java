package dev.statefulstack.valkey;

import static dev.statefulstack.BadInput.error;
import static dev.statefulstack.BadInput.info;
import static dev.statefulstack.BadInput.warning;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.BadInput;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Severity;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.Environment;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ValkeySecurityTest {
    private static final String EXPORTER = "oliver006/redis_exporter:v1.86.0";
    private static final ValkeyStack PLAIN = StatefulStack.valkey("cache").namespace("shop");
    private static final ValkeyStack SECURE = PLAIN.secure().login("orders");

    static Stream<BadInput> mistakes() {
        return Stream.of(
                error(PLAIN.login("default"), "login-illegal", "'default' is reserved"),
                error(SECURE.config("user", "guest on nopass ~*"), "option-not-secure", "without a password"),
                error(SECURE.config("tls-replication", "no"), "option-not-secure", "TLS settings"),
                error(
                        SECURE.config("user", "default on"),
                        "valkey-config-illegal",
                        "already declares the user default"),
                error(SECURE.config("user", "monitoring off"), "valkey-config-illegal", "user monitoring"),
                error(PLAIN.login("orders").config("user", "orders.2 on"), "valkey-config-illegal", "user orders.2"),
                error(PLAIN.login("orders").config("aclfile", "/data/users"), "valkey-config-illegal", "ACL file"),
                error(PLAIN.login("orders", Grant.write("__sentinel__")), "valkey-grant-reserved", "remove the grant"),
                warning(SECURE.metrics(EXPORTER), "valkey-metrics-without-scraper", ".monitoring("),
                warning(
                        PLAIN.metrics("oliver006/redis_exporter:v1.82.0-alpine"),
                        "valkey-exporter-discloses-password",
                        "before v1.83.0",
                        EXPORTER),
                info(PLAIN.metrics(EXPORTER), "exporter-as-administrator", "administrator default", ".secure()"),
                info(PLAIN.tls("cache-tls").proxy("haproxy:3.2"), "valkey-helper-mounts-private-key", "the proxies"),
                info(
                        PLAIN.tls("cache-tls").monitoring(Prometheus.operator()),
                        "valkey-helper-mounts-private-key",
                        "the exporters"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsFound(BadInput mistake) {
        mistake.isFoundAt("ValkeySecurityTest\\.java:\\d+");
    }

    static Stream<Environment> shapes() {
        ValkeyStack redis =
                StatefulStack.redis("cache").namespace("shop").secure().login("orders");
        return Stream.of(
                Environment.only(PLAIN.secure()),
                Environment.only(PLAIN.login("orders").replicas(1)),
                Environment.only(SECURE.withoutDisk().replicas(1)),
                Environment.only(redis.proxy("haproxy:3.2").monitoring(Prometheus.operator())),
                Environment.only(PLAIN.login("orders")).secure().openShift().registry("mirror.example.com"),
                Environment.only(SECURE.proxy("haproxy:3.2")).development(),
                Environment.only(SECURE).externalSecrets());
    }

    @ParameterizedTest
    @MethodSource("shapes")
    void everyShapeHasNoWarningAndNoPasswordInArguments(Environment shape) {
        assertThat(shape.manifests().findings()).allMatch(finding -> finding.severity() == Severity.INFO);
        assertThat(StatefulStack.lint().text("cache.yaml", shape.yaml()).run().findings())
                .allMatch(finding -> finding.severity() == Severity.INFO);
        assertThat(shape.yaml()).doesNotContain("--requirepass");
    }

    @Test
    void proxiesAndExportersHaveNeitherThePrivateKeyNorTheAdministratorsPassword() {
        String yaml =
                SECURE.proxy("haproxy:3.2").monitoring(Prometheus.operator()).yaml();

        assertThat(Stream.of(yaml.split("(?m)^---$", -1))
                        .filter(object -> object.matches("(?s).*image: (haproxy|oliver).*")))
                .hasSize(2)
                .allSatisfy(pod -> assertThat(pod)
                        .contains("name: cache-monitoring", "- key: ca.crt")
                        .doesNotContain("/etc/valkey/tls", "REDISCLI_AUTH"));
    }

    @Test
    void noExporterConnectsToAnAddressThatItsCallerNames() {
        for (ValkeyStack stack : List.of(PLAIN, PLAIN.tls("cache-tls"), SECURE)) {
            assertThat(stack.monitoring(Prometheus.operator()).yaml())
                    .containsPattern("name: REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT\\s+value: \"true\"");
        }
    }

    @Test
    void aClientGetsTheLoginAndTheCa() {
        ClientView view = SECURE.clientView();

        assertThat(view.protocol()).isEqualTo("rediss");
        assertThat(view.ca()).hasToString("key ca.crt of Secret cache-tls");
        assertThat(view.username("orders")).hasToString("key username of Secret cache-login-orders");
        assertThat(view.password("orders")).hasToString("key password of Secret cache-login-orders");
        assertThat(view.password("default")).hasToString("key password of Secret cache");
    }

    @Test
    void bothNamesOfTheAdministratorsPasswordAndAnyOrderOfLoginsGiveTheSameManifests() {
        assertThat(PLAIN.adminPassword("auth", "a").login("one").login("two").yaml())
                .isEqualTo(PLAIN.login("two")
                        .login("one")
                        .adminPassword("auth", "a")
                        .yaml());
    }
}
