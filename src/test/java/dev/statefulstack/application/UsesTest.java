package dev.statefulstack.application;

import static dev.statefulstack.Golden.withoutCalls;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.Manifests;
import java.util.List;
import org.junit.jupiter.api.Test;

class UsesTest {
    private static final KafkaStack KAFKA = StatefulStack.kafka("kafka").namespace("shop");
    private static final ApplicationStack MAILER = ApplicationTest.complete(StatefulStack.deployment("mailer"));

    private static void refuses(Environment environment, String rule, String fix) {
        assertThatExceptionOfType(InvalidStackException.class)
                .isThrownBy(environment::yaml)
                .satisfies(e -> assertThat(e.findings())
                        .filteredOn(finding -> finding.severity() == Severity.ERROR)
                        .singleElement()
                        .satisfies(finding -> {
                            assertThat(finding.id()).isEqualTo(rule);
                            assertThat(finding.fix()).contains(fix);
                            assertThat(finding.origin()).startsWith("UsesTest.java:");
                        }));
    }

    @Test
    void anOpenServerDoesNotChange() {
        Environment shop = Environment.only(KAFKA, MAILER.uses(KAFKA));
        assertThat(shop.stacks().get(0).yaml()).isEqualTo(KAFKA.yaml());
        assertThat(shop.stacks().get(1).yaml())
                .contains("name: KAFKA_ADDRESS", "kafka.shop.svc.cluster.local:9092")
                .doesNotContain("PASSWORD");
    }

    @Test
    void aServerThatDeclaresClientsAdmitsTheApplication() {
        KafkaStack narrowed = KAFKA.clientsFrom("tools");
        assertThat(withoutCalls(Environment.only(narrowed, MAILER.uses(KAFKA))
                        .stacks()
                        .getFirst()
                        .yaml()))
                .isEqualTo(withoutCalls(narrowed.clientsFrom(MAILER).yaml()));
    }

    @Test
    void resolvingTwiceChangesNothing() {
        Environment shop = Environment.only(KAFKA.clientsFrom("tools"), MAILER.uses(KAFKA));
        assertThat(Manifests.of(shop.stacks()).yaml())
                .isEqualTo(shop.yaml())
                .isEqualTo(Manifests.of(List.of(KAFKA.clientsFrom("tools"), MAILER.uses(KAFKA)))
                        .yaml());
    }

    @Test
    void theOrderOfCallsChangesNothing() {
        KafkaStack audit = StatefulStack.kafka("audit").namespace("shop");
        assertThat(Environment.only(KAFKA, audit, MAILER.uses(KAFKA).uses(audit))
                        .yaml())
                .isEqualTo(Environment.only(KAFKA, audit, MAILER.uses(audit).uses(KAFKA))
                        .yaml())
                .contains("KAFKA_ADDRESS", "AUDIT_ADDRESS");
    }

    @Test
    void aServerWithoutANamespaceIsLookedUpInThatOfTheApplication() {
        KafkaStack base = StatefulStack.kafka("kafka");
        assertThat(Environment.only(base.namespace("staging"), MAILER.uses(base).namespace("staging"))
                        .yaml())
                .contains("kafka.staging.svc.cluster.local:9092");
    }

    @Test
    void jobsGetTheVariablesToo() {
        ApplicationStack job = ApplicationTest.complete(StatefulStack.job("import"))
                .uses(KAFKA)
                .arg("--to=$(KAFKA_ADDRESS)");
        Environment shop = Environment.only(KAFKA, job, MAILER.uses(KAFKA).job("warm", "warm", "$(KAFKA_ADDRESS)"))
                .monitoring(Prometheus.operator("release", "prometheus"))
                .development();
        assertThat(shop.yaml().split("name: KAFKA_ADDRESS\n", -1)).hasSize(4);
        assertThat(shop.manifests().findings())
                .filteredOn(finding -> finding.severity() != Severity.INFO)
                .extracting(Finding::id)
                .isEmpty();
    }

    @Test
    void aServerMustBeInTheEnvironment() {
        refuses(Environment.only(MAILER.uses(KAFKA)), "server-not-in-environment", "same Environment");
        refuses(
                Environment.only(KAFKA.namespace("staging"), MAILER.uses(KAFKA)),
                "server-not-in-environment",
                "KafkaStack kafka in the namespace staging");
        refuses(
                Environment.only(StatefulStack.etcd("kafka").namespace("shop"), MAILER.uses(KAFKA)),
                "server-not-in-environment",
                "EtcdStack kafka");
    }

    @Test
    void namesakesShareALoginOnlyOnRequest() {
        ApplicationStack other = MAILER.namespace("marketing").uses(KAFKA);
        refuses(Environment.only(KAFKA, MAILER.uses(KAFKA), other), "login-of-two-applications", ".login(name)");
        assertThat(Environment.only(KAFKA, MAILER.uses(KAFKA), other.login("mailer"))
                        .yaml())
                .contains("namespace: marketing");
    }

    @Test
    void twoServersOfOneNameAreAnError() {
        KafkaStack other = KAFKA.namespace("audit");
        refuses(
                Environment.only(KAFKA, other, MAILER.uses(KAFKA).uses(other)),
                "servers-share-variable",
                "rename one of the servers");
    }
}
