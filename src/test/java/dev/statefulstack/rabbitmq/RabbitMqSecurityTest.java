package dev.statefulstack.rabbitmq;

import static dev.statefulstack.Golden.withoutCalls;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Grant;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class RabbitMqSecurityTest {
    private static final RabbitMqStack PLAIN =
            StatefulStack.rabbitmq("rabbitmq").namespace("production");
    private static final RabbitMqStack SECURE = PLAIN.secure().clientsFrom("shop");

    private static List<Finding> warnings(RabbitMqStack stack) {
        return stack.findings().stream()
                .filter(finding -> finding.severity() != Severity.INFO)
                .toList();
    }

    private static List<HasMetadata> statefulSets(RabbitMqStack stack) {
        return stack.resources().stream().filter(StatefulSet.class::isInstance).toList();
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of(SECURE.alsoWithoutTls(), "opens ports without TLS"),
                Arguments.of(SECURE.config("web_stomp.tcp.port", "15674"), "opens a port without TLS"),
                Arguments.of(SECURE.plugin("rabbitmq_web_mqtt_examples"), "opens a port without TLS"),
                Arguments.of(SECURE.config("stream.listeners.tcp.1", "5552"), "opens a port without TLS"),
                Arguments.of(SECURE.config("mqtt.allow_anonymous", "true"), "without a password"),
                Arguments.of(SECURE.config("anonymous_login_user", "admin"), "without a password"),
                Arguments.of(PLAIN.login("guest"), "reserved"),
                Arguments.of(PLAIN.admin("root", "s", "k").login("root"), "name of the administrator"),
                Arguments.of(PLAIN.definitions("{}", "users", "json").adminPassword("s", "k"), "has no effect"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("mistakes")
    void aMistakeHasOneFinding(RabbitMqStack stack, String words) {
        assertThat(warnings(stack)).singleElement().asString().contains(words);
    }

    @Test
    void loginsRestartNoNode() {
        for (RabbitMqStack stack : List.of(PLAIN, SECURE, SECURE.definitions("{}", "users", "json"))) {
            RabbitMqStack changed = stack.login("orders").login("mailer", Grant.write("orders"));

            assertThat(warnings(changed)).isEmpty();
            assertThat(statefulSets(changed)).isEqualTo(statefulSets(stack));
        }
    }

    @Test
    void grantsOnOneVirtualHostAddUp() {
        RabbitMqStack stack = PLAIN.login("mailer", Grant.write("orders"), Grant.read("mailer"))
                .login("mailer", Grant.read("orders"));

        assertThat(stack.yaml()).contains("{\"mailer\", [{\"mailer\", own}, {\"orders\", read_write}]}.");
    }

    @Test
    void clientsGetTheCaAndTheirLogin() {
        ClientView view =
                SECURE.definitions("{}", "users", "json").login("orders").clientView();

        assertThat(view.protocol() + "://" + view).isEqualTo("amqps://rabbitmq.production.svc.cluster.local:5671");
        assertThat(view.at("management").protocol()).isEqualTo("https");
        assertThat(view.ca().secret()).isEqualTo("rabbitmq-tls");
        assertThat(view.password("orders").secret()).isEqualTo("rabbitmq-login-orders");
    }

    @Test
    void streamsNeedTheirOwnTlsSettingsOnlyWithIpv6() {
        assertThat(SECURE.ipv6().yaml()).contains("/etc/rabbitmq/advanced.config", "{replication_transport, ssl}");
        assertThat(warnings(SECURE.ipv6())).isEmpty();
        assertThat(SECURE.yaml() + PLAIN.ipv6().yaml()).doesNotContain("advanced.config");
    }

    @Test
    void theLastCallSetsTheAdministratorsPassword() {
        assertThat(withoutCalls(PLAIN.admin("root", "first", "word")
                        .adminPassword("second", "word")
                        .yaml()))
                .isEqualTo(withoutCalls(PLAIN.admin("root", "second", "word").yaml()));
    }

    @Test
    void aSecureStackKeepsTheUsersErlangFlagsAndRefusesAnonymousClients() {
        RabbitMqStack stack = SECURE.plugin("rabbitmq_mqtt").env("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", "+S 2:2");

        assertThat(warnings(stack)).isEmpty();
        assertThat(stack.yaml()).contains("mqtt.allow_anonymous = false", "mqtt.listeners.tcp = none");
    }
}
