package dev.statefulstack.internal.systems.catalog;

import static dev.statefulstack.Resources.env;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Env;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.valkey.ValkeyStack;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What clients need besides the address, and what a stack hears that does not pass it on. */
class ClientViewTest {
    private static final KafkaStack OPEN = StatefulStack.kafka("events").namespace("production");
    private static final KafkaStack KAFKA = OPEN.clientTls("events-tls")
            .plain("plain-users", "alice", "bob")
            .scram("scram-users", "bob", "orders")
            .listener("OPEN", 9095)
            .listener("LEGACY", 9096, "legacy-tls");
    private static final RabbitMqStack RABBITMQ =
            StatefulStack.rabbitmq("jobs").namespace("production").plugin("rabbitmq_mqtt");
    private static final ValkeyStack VALKEY = StatefulStack.valkey("cache").namespace("production");
    private static final CassandraStack CASSANDRA =
            StatefulStack.cassandra("orders").namespace("production");
    private static final CustomStack APP = StatefulStack.of("shop")
            .namespace("production")
            .image("registry.example.com/shop:1.0")
            .user(1000)
            .port("http", 8080);

    static Stream<Arguments> protocols() {
        RabbitMqStack encrypted = RABBITMQ.tls("jobs-tls").alsoWithoutTls();
        return Stream.of(
                Arguments.of(OPEN.clientView(), "PLAINTEXT"),
                Arguments.of(OPEN.clientTls("events-tls").clientView(), "SSL"),
                Arguments.of(OPEN.scram("users", "alice").clientView(), "SASL_PLAINTEXT"),
                Arguments.of(KAFKA.clientView(), "SASL_SSL"),
                Arguments.of(KAFKA.clientView().at("open"), "PLAINTEXT"),
                Arguments.of(KAFKA.clientView().at("legacy"), "SSL"),
                Arguments.of(search().clientView(), "https"),
                Arguments.of(StatefulStack.elasticsearch("search").insecure().clientView(), "http"),
                Arguments.of(RABBITMQ.clientView(), "amqp"),
                Arguments.of(encrypted.clientView(), "amqps"),
                Arguments.of(encrypted.clientView().at("amqp"), "amqp"),
                Arguments.of(encrypted.clientView().at("management"), "https"),
                Arguments.of(encrypted.clientView().at("mqtts"), "mqtts"),
                Arguments.of(VALKEY.clientView(), "redis"),
                Arguments.of(VALKEY.tls("cache-tls").clientView(), "rediss"),
                Arguments.of(StatefulStack.etcd("etcd").clientView(), "http"));
    }

    private static AnyStack search() {
        return StatefulStack.elasticsearch("search")
                .namespace("production")
                .tls("search-tls")
                .adminPassword("search-elastic", "password");
    }

    @ParameterizedTest
    @MethodSource("protocols")
    void protocolsHaveTheWordsOfClients(ClientView view, String protocol) {
        assertThat(view.protocol()).isEqualTo(protocol);
    }

    @Test
    void secretsAreThoseOfTheOtherStack() {
        ClientView kafka = KAFKA.clientView();
        assertThat(where(kafka.ca())).isEqualTo("production/events-tls/ca.crt");
        assertThat(where(kafka.at("legacy").ca())).isEqualTo("production/legacy-tls/ca.crt");
        assertThat(where(kafka.password("alice"))).isEqualTo("production/plain-users/alice");
        assertThat(kafka.mechanism("alice")).isEqualTo("PLAIN");
        assertThat(where(kafka.password("bob"))).isEqualTo("production/scram-users/bob");
        assertThat(kafka.mechanism("bob")).isEqualTo("SCRAM-SHA-512");
        assertThat(where(search().clientView().ca())).isEqualTo("production/search-tls/ca.crt");
        assertThat(where(search().clientView().password("elastic"))).isEqualTo("production/search-elastic/password");
        assertThat(where(RABBITMQ.clientView().password("admin"))).isEqualTo("production/jobs/password");
        assertThat(where(VALKEY.clientView().password("default"))).isEqualTo("production/cache/password");
    }

    private static String where(Env.SecretKey key) {
        return key.namespace() + "/" + key.secret() + "/" + key.key();
    }

    @Test
    void cassandrasDriversAreToldTheirDataCentre() {
        assertThat(CASSANDRA.localDataCenter()).isEqualTo("dc1");
        assertThat(CASSANDRA.dataCenter("eu").localDataCenter()).isEqualTo("eu");
    }

    static Stream<Arguments> missing() {
        ClientView open = KAFKA.clientView().at("open");
        ClientView cassandra =
                CASSANDRA.config("authenticator", "PasswordAuthenticator").clientView();
        return Stream.of(
                missing(() -> OPEN.clientView().ca(), "not encrypted", ".clientTls(secret)"),
                missing(
                        () -> OPEN.clientView().password("a"),
                        "'a'",
                        "has no authentication",
                        ".scram(secret, users...)"),
                missing(() -> open.ca(), "not encrypted", ".listener(\"OPEN\", 9095, secret)"),
                missing(() -> open.password("bob"), "has no authentication", "the port 'kafka'"),
                missing(() -> KAFKA.clientView().password("oders"), "'oders'", "alice, bob, orders"),
                missing(() -> KAFKA.clientView().mechanism("oders"), "'oders'", "alice, bob, orders"),
                missing(() -> RABBITMQ.clientView().password("guest"), "'guest'", "it has admin", "add this user"),
                missing(() -> RABBITMQ.clientView().mechanism("admin"), "no mechanism"),
                missing(() -> cassandra.password("shop"), "references no passwords", ".envFromSecret("),
                missing(() -> cassandra.protocol(), "no protocol"));
    }

    private static Arguments missing(ThrowingCallable question, String... words) {
        return Arguments.of(question, words);
    }

    @ParameterizedTest
    @MethodSource("missing")
    void whatDoesNotExistIsSaidWithTheCallThatGivesIt(ThrowingCallable question, String[] words) {
        assertThatThrownBy(question)
                .isInstanceOfAny(IllegalArgumentException.class, IllegalStateException.class)
                .hasMessageContainingAll(words);
    }

    @Test
    void secretsOfOtherNamespacesAreNotReferredTo() {
        CustomStack client = APP.namespace("shop")
                .env("PASSWORD", KAFKA.clientView().password("bob"))
                .secretFile("/etc/kafka/ca.crt", KAFKA.clientView().ca());
        assertThat(client.findings())
                .extracting(finding -> finding.id() + ": " + finding.fix())
                .satisfiesExactly(
                        password -> assertThat(password)
                                .startsWith("secret-in-other-namespace: ")
                                .endsWith(".envFromSecret(\"PASSWORD\", \"scram-users\", \"bob\")"),
                        ca -> assertThat(ca)
                                .startsWith("secret-in-other-namespace: ")
                                .endsWith(
                                        ".secretFile(\"/etc/kafka/ca.crt\", Env.SecretKey.of(\"events-tls\", \"ca.crt\"))"));
        assertThat(env(client.allow("secret-in-other-namespace", "External Secrets writes them into both"), "shop"))
                .containsEntry("PASSWORD", "Secret scram-users bob");
    }

    static List<AnyStack> withPasswords() {
        return List.of(
                KAFKA,
                OPEN.clientTls("events-tls"),
                search(),
                RABBITMQ,
                VALKEY,
                CASSANDRA.config("authenticator", "PasswordAuthenticator"));
    }

    @ParameterizedTest
    @MethodSource("withPasswords")
    void anAddressAloneIsNotEnough(AnyStack server) {
        CustomStack client = APP.env("SERVER", server.clientView());
        assertThat(ids(client)).containsExactly("client-address-only");
        assertThat(ids(client.allow("client-address-only", "the image knows the rest")))
                .isEmpty();
        assertThat(ids(client.namespace("shop").envFromSecret("PASSWORD", "a-copy", "password")))
                .isEmpty();
    }

    @Test
    void theInfoNamesWhatThereIs() {
        assertThat(APP.env("CACHE", VALKEY.clientView()).findings())
                .singleElement()
                .satisfies(finding -> assertThat(finding.what()).contains(" need a password, "))
                .satisfies(finding -> assertThat(finding.fix()).endsWith(".protocol(), .password(user)"));
        AnyStack withoutPassword = StatefulStack.elasticsearch("search").tls("search-tls");
        assertThat(APP.env("SEARCH", withoutPassword.clientView()).findings())
                .singleElement()
                .satisfies(finding -> assertThat(finding.fix()).endsWith(".protocol(), .ca()"));
        assertThat(APP.env("KAFKA", KAFKA.clientView()).findings())
                .singleElement()
                .satisfies(finding -> assertThat(finding.what()).contains(" need TLS and a password (SASL_SSL), "))
                .satisfies(finding -> assertThat(finding.fix()).endsWith(".protocol(), .ca(), .password(user)"));
    }

    @Test
    void theProtocolOrASecretOfTheServerIsEnough() {
        ClientView kafka = KAFKA.clientView();
        CustomStack client = APP.env("KAFKA", kafka);
        assertThat(ids(client.env("PROTOCOL", kafka.protocol()))).isEmpty();
        assertThat(ids(client.arg("--protocol=SASL_SSL"))).isEmpty();
        assertThat(ids(client.file("/etc/shop.properties", "security.protocol=SASL_SSL\n")))
                .isEmpty();
        assertThat(ids(client.secretFile("/ca.crt", kafka.ca()))).isEmpty();
        assertThat(ids(client.envFromSecret("PASSWORD", "scram-users", "bob"))).isEmpty();
        assertThat(ids(client.envFromSecret("DATABASE_PASSWORD", "database", "password")))
                .containsExactly("client-address-only");
        assertThat(ids(APP.env("KAFKA", kafka.at("open")))).isEmpty();
    }

    private static List<String> ids(AnyStack stack) {
        return stack.findings().stream().map(finding -> finding.id()).toList();
    }
}
