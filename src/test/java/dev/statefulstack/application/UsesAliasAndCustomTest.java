package dev.statefulstack.application;

import static dev.statefulstack.Golden.withoutCalls;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.check.Severity;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Port;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.stack.StackBase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code uses} under another name, and with a custom system. */
class UsesAliasAndCustomTest {
    private static final KafkaStack EVENTS = StatefulStack.kafka("events").namespace("shop");
    private static final KafkaStack NEXT = StatefulStack.kafka("next").namespace("shop");
    private static final CustomStack NATS = StatefulStack.of("nats")
            .namespace("data")
            .image("example.com/nats:1")
            .user(1000)
            .port("peer", 6222, Port.Role.PEER)
            .port("client", 4222);
    private static final ApplicationStack MAILER = ApplicationTest.complete(StatefulStack.deployment("mailer"));

    private static Map<String, String> variables(AnyStack client, AnyStack... servers) {
        List<AnyStack> all =
                Stream.concat(Stream.of(client), Stream.of(servers)).toList();
        String yaml = Environment.only(all).secure().stacks().getFirst().yaml();
        Workload pods = Workload.in(Snapshot.ofText("a.yaml", yaml).documents()).getFirst();
        Map<String, String> variables = new LinkedHashMap<>();
        Nodes.maps(pods.mainContainer(), "env")
                .forEach(each -> variables.put(Nodes.text(each, "name"), Nodes.text(each, "value")));
        return variables;
    }

    static Stream<Arguments> replacements() {
        return Stream.of(
                arguments(EVENTS, NEXT),
                arguments(
                        StatefulStack.postgresql("db").namespace("shop").pooler(),
                        StatefulStack.postgresql("next").namespace("data").pooler()),
                arguments(
                        StatefulStack.zookeeper("zk").namespace("shop"),
                        StatefulStack.zookeeper("next").namespace("shop")));
    }

    @ParameterizedTest
    @MethodSource("replacements")
    void aReplacedServerKeepsTheVariablesAndPaths(ServerBase<?> old, ServerBase<?> next) {
        Map<String, String> expected = variables(MAILER.springBoot().uses(old), old);
        expected.replaceAll((name, value) -> value.replace(old.name() + "-pooler.shop.", "next-pooler.data.")
                .replace(old.name() + ".shop.", "next." + next.namespace() + "."));

        assertThat(variables(MAILER.springBoot().uses(old.name(), next), next)).containsExactlyEntriesOf(expected);
        assertThat(expected.values()).anyMatch(value -> value.contains("/servers/" + old.name() + "/ca/"));
    }

    @Test
    void theServerIsTheSameUnderAnyName() {
        KafkaStack kafka = NEXT.topic("orders", 1);
        Grant read = Grant.read("orders");
        Environment named = Environment.only(kafka, MAILER.uses(NEXT).uses("events", NEXT, read))
                .secure();

        assertThat(named.stacks().getFirst().yaml())
                .isEqualTo(Environment.only(kafka, MAILER.uses(NEXT, read))
                        .secure()
                        .stacks()
                        .getFirst()
                        .yaml());
        assertThat(named.yaml())
                .contains("name: EVENTS_PASSWORD", ".uses(\"events\", next, Grant.read(\"orders\"))")
                .doesNotContain("NEXT_ADDRESS");
    }

    @Test
    void aNameSeparatesNamesakes() {
        KafkaStack audit = EVENTS.namespace("audit");
        ApplicationStack both =
                MAILER.uses(EVENTS).uses("audit", audit).allow("secret-name-collides", "both have the same values");

        assertThat(variables(both, EVENTS, audit))
                .containsEntry("EVENTS_ADDRESS", "events.shop.svc.cluster.local:9096")
                .containsEntry("AUDIT_ADDRESS", "events.audit.svc.cluster.local:9096");
    }

    static Stream<Arguments> secureNamesakes() {
        KafkaStack audit = EVENTS.namespace("audit");
        ApplicationStack billing = ApplicationTest.complete(StatefulStack.deployment("billing"));
        return Stream.of(
                arguments(
                        Environment.only(
                                EVENTS,
                                audit,
                                MAILER.namespace("web").uses(EVENTS).uses("audit", audit)),
                        "audit/events and shop/events both need the Secret events-login-mailer in the namespace web"),
                arguments(
                        Environment.only(
                                EVENTS,
                                audit,
                                MAILER.namespace("web").uses(EVENTS),
                                billing.namespace("web").uses(audit)),
                        "shop/events and audit/events both need the Secret events-tls in the namespace web"),
                arguments(
                        Environment.only(EVENTS, audit, MAILER.uses(audit)),
                        "shop/events and audit/events both need the Secret events-tls in the namespace shop"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource
    void secureNamesakes(Environment environment, String problem) {
        assertThatExceptionOfType(InvalidStackException.class)
                .isThrownBy(environment.secure()::yaml)
                .withMessageContainingAll("secret-name-collides", problem);
    }

    @Test
    void secureNamesakesMayHaveClientsInSeparateNamespaces() {
        KafkaStack audit = EVENTS.namespace("audit");

        assertThat(Environment.only(
                                EVENTS,
                                audit,
                                MAILER.uses(EVENTS),
                                MAILER.namespace("web").uses(audit))
                        .secure()
                        .yaml())
                .contains("events.shop.svc", "events.audit.svc");
    }

    @Test
    void bothFormsCanBeUndone() {
        assertThat(MAILER.uses("events", NEXT)
                        .uses(NATS)
                        .withoutUses(NEXT)
                        .withoutUses(NATS)
                        .yaml())
                .isEqualTo(MAILER.yaml());
    }

    @Test
    void aCustomSystemGivesItsAddress() {
        assertThat(variables(MAILER.uses(NATS), NATS))
                .containsEntry("NATS_ADDRESS", "nats.data.svc.cluster.local:4222")
                .containsEntry("NATS_HOST", "nats.data.svc.cluster.local")
                .containsEntry("NATS_PORT", "4222")
                .doesNotContainKeys("NATS_PASSWORD", "NATS_CA_FILE");
    }

    @Test
    void workersHaveBothForms() {
        StackBase<?> connect = StatefulStack.kafkaConnect("connect")
                .namespace("shop")
                .uses("events", NEXT)
                .uses(NATS);

        assertThat(variables(connect, NEXT, NATS)).containsKeys("EVENTS_SASL_JAAS_CONFIG", "NATS_ADDRESS");
    }

    @Test
    void aCustomSystemAdmitsTheApplication() {
        Environment shop = Environment.only(NATS, MAILER.uses(NATS));

        assertThat(withoutCalls(shop.secure().stacks().getFirst().yaml()))
                .isEqualTo(withoutCalls(NATS.secure().clientsFrom(MAILER).yaml()));
        assertThat(shop.stacks().getFirst().yaml())
                .contains("app.kubernetes.io/instance: mailer", "kubernetes.io/metadata.name: data");
        assertThat(shop.secure().manifests().findings()).allMatch(finding -> finding.severity() == Severity.INFO);
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                arguments(MAILER.uses("EVENTS", NEXT), "server-alias-illegal", "lower-case"),
                arguments(MAILER.uses("a".repeat(52), NEXT), "server-alias-illegal", "up to 51"),
                arguments(MAILER.uses("a", NEXT).uses("b", NEXT), "server-alias-illegal", "use one name"),
                arguments(MAILER.uses((String) null, NEXT), "null-argument", "pass a value"),
                arguments(MAILER.uses(EVENTS).uses("events", NEXT), "servers-share-variable", "another name"),
                arguments(MAILER.uses(EVENTS).uses("events", NATS), "servers-share-variable", "another name"),
                arguments(MAILER.uses(NATS, Grant.read("a")), "grant-on-custom-system", "remove the grant"),
                arguments(MAILER.uses(NATS.namespace("peers")), "uses-needs-server", ".port(name, number)"),
                arguments(MAILER.uses(NATS.namespace("other")), "server-not-in-environment", "CustomStack nats"),
                arguments(MAILER.uses(MAILER), "uses-needs-server", ".clientView()"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsOneErrorAtItsCall(ApplicationStack application, String rule, String fix) {
        Environment shop = Environment.only(
                application, EVENTS, NEXT, NATS, NATS.namespace("peers").withoutPort("client"));

        assertThatExceptionOfType(InvalidStackException.class)
                .isThrownBy(shop::yaml)
                .satisfies(e -> assertThat(e.findings())
                        .filteredOn(finding -> finding.severity() == Severity.ERROR)
                        .singleElement()
                        .satisfies(finding -> {
                            assertThat(finding.id()).isEqualTo(rule);
                            assertThat(finding.fix()).contains(fix);
                            assertThat(finding.origin()).startsWith("UsesAliasAndCustomTest.java:");
                        }));
    }
}
