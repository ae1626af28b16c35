package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.kafka.KafkaStack;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Addresses that stacks of one environment have of each other. */
class ReferencesTest {
    private static final String OTHER_NAMESPACE = "service-of-other-namespace";

    /** What all environments share. */
    private static final KafkaStack KAFKA = StatefulStack.kafka("kafka").bare();

    private static final KafkaStack OURS = KAFKA.namespace("production");

    private static final CustomStack ORDERS = StatefulStack.of("orders")
            .namespace("production")
            .image("registry.example.com/orders:1.0")
            .user(1000)
            .port("http", 8080)
            .bare();

    private static List<Finding> errors(AnyStack... stacks) {
        return catchThrowableOfType(
                        InvalidStackException.class,
                        () -> Environment.of("production", stacks).yaml())
                .findings();
    }

    private static List<Finding> remarks(AnyStack... stacks) {
        return Environment.of("production", stacks).manifests().findings().stream()
                .filter(finding -> finding.id().startsWith("service-"))
                .toList();
    }

    @Test
    void theAddressOfTheSharedBaseIsAnErrorWithAFix() {
        List<Finding> errors = errors(OURS, ORDERS.env("BOOTSTRAP_SERVERS", KAFKA.clientView()));

        assertThat(errors).hasSize(1);
        assertThat(errors.getFirst().toString().replaceAll("java:\\d+", "java:1"))
                .isEqualTo("""
                error  service-of-other-namespace  orders: .env("BOOTSTRAP_SERVERS", kafka.default.svc.cluster.local:9092)\
                  (ReferencesTest.java:1)
                  this environment has no kafka.default; it has kafka.production
                  why: the address points to a different cluster, or does not resolve
                  fix: take the address from the stack that has .namespace("production") (ReferencesTest.java:1), or write\
                 kafka.production.svc; if kafka.default is intended, .allow("service-of-other-namespace", reason)
                  source: Kubernetes documentation: DNS for Services and Pods""");
    }

    @Test
    void soIsThatOfAnotherEnvironment() {
        assertThat(errors(
                        OURS,
                        ORDERS.env(
                                "BOOTSTRAP_SERVERS", KAFKA.namespace("staging").clientView())))
                .extracting(Finding::what)
                .containsExactly("this environment has no kafka.staging; it has kafka.production");
    }

    /** Each call is one finding, whatever becomes of it in the manifests. */
    @Test
    void addressesInAnyStringAreReferences() {
        String members = String.join(",", KAFKA.clientView().members());

        assertThat(errors(
                        OURS,
                        ORDERS.env("BOOTSTRAP_SERVERS", KAFKA.bootstrapServers())
                                .arg("--kafka=PLAINTEXT://" + KAFKA.bootstrapServers())
                                .file("/etc/orders.properties", "retries=3\nservers=" + members),
                        StatefulStack.valkey("cache").namespace("cache").bare()))
                .allMatch(finding -> finding.id().equals(OTHER_NAMESPACE))
                .allMatch(finding -> finding.origin().startsWith("ReferencesTest.java:"))
                .extracting(Finding::path)
                .containsExactlyInAnyOrder(
                        "orders: .env(\"BOOTSTRAP_SERVERS\", \"kafka.default.svc.cluster.local:9092\")",
                        "orders: .arg(\"--kafka=PLAINTEXT://kafka.default.svc.cluster.local:9092\")",
                        "orders: .file(\"/etc/orders.properties\", \"retries=3...\")");
    }

    /** The short name of a Service, and that of a host elsewhere. */
    @Test
    void aShortNameCountsWhereThereIsTheNamespace() {
        assertThat(errors(OURS, ORDERS.env("A", "kafka.default:9092").env("B", "kafka.example:9092")))
                .extracting(Finding::path)
                .containsExactly("orders: .env(\"A\", \"kafka.default:9092\")");
    }

    @Test
    void anEditIsNamedByItsStack() {
        CustomStack edited = ORDERS.edit(
                StatefulSet.class,
                "orders",
                set -> set.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .setArgs(List.of(KAFKA.bootstrapServers())));

        assertThat(errors(OURS, edited)).extracting(Finding::path).containsExactly("orders");
    }

    @Test
    void itCanBeAllowed() {
        CustomStack migrating = ORDERS.env("FROM", KAFKA.clientView())
                .env("TO", OURS.clientView())
                .allow(OTHER_NAMESPACE, "copies what is left in the old cluster");

        assertThat(remarks(OURS, migrating)).isEmpty();
    }

    @Test
    void aStackThatTheEnvironmentDoesNotHaveIsAWarning() {
        CustomStack orders = ORDERS.env("BOOTSTRAP_SERVERS", OURS.clientView());
        KafkaStack other = StatefulStack.kafka("events").namespace("production").bare();

        assertThat(remarks(other, orders))
                .extracting(finding -> finding.severity() + " " + finding.id(), Finding::what)
                .containsExactly(org.assertj.core.groups.Tuple.tuple(
                        "warning service-not-in-environment",
                        "no stack of this environment has the Service kafka.production"));
        assertThat(remarks(other, orders.allow("service-not-in-environment", "made by the team of Kafka")))
                .isEmpty();
    }

    @Test
    void servicesThatOthersMakeAreFine() {
        assertThat(remarks(
                        OURS,
                        ORDERS.env("API", "https://kubernetes.default.svc")
                                .env("TRACES", "http://otel-collector.monitoring.svc:4317")
                                .env("CLUSTER", "$(POD_NAME)-kafka.default.svc")
                                .env("EVERYWHERE", "kafka.default.svc.clusterset.local:9092")))
                .isEmpty();
    }

    /** A mirror reads from a cluster of its own name. */
    @Test
    void aNamesakeElsewhereIsMeant() {
        assertThat(remarks(OURS.env("SOURCE", "kafka.old.svc:9092"), ORDERS)).isEmpty();
    }

    /** Options change ports, and a stack keeps those that it had when it was asked. */
    @Test
    void anAddressFromBeforeAnOptionIsFound() {
        var rabbit = StatefulStack.rabbitmq("rabbitmq").namespace("production");
        CustomStack orders = ORDERS.env("AMQP", rabbit.clientView());

        assertThat(remarks(rabbit.tls("rabbitmq-tls"), orders))
                .extracting(Finding::id, Finding::what)
                .containsExactly(org.assertj.core.groups.Tuple.tuple(
                        "service-port-unknown", "rabbitmq.production has no port 5672; it has 5671, 15671"));
        assertThat(remarks(rabbit, orders)).isEmpty();
    }

    @Test
    void severalNamespacesOfOneEnvironmentMayCallEachOther() {
        assertThat(remarks(
                        OURS,
                        KAFKA.namespace("analytics"),
                        ORDERS.env("ANALYTICS", KAFKA.namespace("analytics").clientView())))
                .isEmpty();
    }

    @Test
    void referencesOfASingleStackAreNotValidated() {
        CustomStack orders = ORDERS.env("BOOTSTRAP_SERVERS", KAFKA.clientView());

        assertThat(Manifests.of(orders).findings()).isEqualTo(orders.manifests().findings());
        assertThat(orders.manifests().findings())
                .noneMatch(finding -> finding.id().startsWith("service-"));
    }
}
