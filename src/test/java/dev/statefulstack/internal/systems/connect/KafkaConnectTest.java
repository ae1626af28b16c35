package dev.statefulstack.internal.systems.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.manifest.credential.SecretNeeds;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.systems.postgresql.Publication;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.Environment;
import java.io.IOException;
import java.io.StringReader;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

public class KafkaConnectTest {
    public static final KafkaStack KAFKA = StatefulStack.kafka("kafka").namespace("shop");
    public static final KafkaStack OLD = StatefulStack.kafka("old").namespace("shop");
    public static final PostgreSqlStack DB =
            StatefulStack.postgresql("db").namespace("shop").login("orders");
    public static final KafkaConnectStack CONNECT =
            StatefulStack.kafkaConnect("connect").namespace("shop").uses(KAFKA);
    public static final KafkaConnectStack CAPTURE = CONNECT.captures(DB, "orders", "public.outbox");

    public static Environment shop(KafkaConnectStack connect) {
        return Environment.only(connect, KAFKA, OLD, DB).secure();
    }

    private static String file(Environment environment, String name) {
        return StatefulStack.lint().text("shop.yaml", environment.yaml()).run().documents().stream()
                .map(each -> Nodes.text(each.root(), "data", name))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElseThrow();
    }

    public static Map<String, String> settings(Environment environment, String connector) {
        return Nodes.strings(KafkaConnect.json(file(environment, ConnectState.FILE)), "connectors", connector);
    }

    static Stream<Arguments> mistakes() {
        String capture = "capture-db-orders";
        return Stream.of(
                arguments(shop(CONNECT.withoutUses(KAFKA)), "connect-needs-one-kafka", "call .uses(kafka)"),
                arguments(shop(CONNECT.uses(OLD)), "connect-needs-one-kafka", ".mirrors(source)"),
                arguments(Environment.only(CONNECT, KAFKA.replicas(-1)), "connect-needs-one-kafka", "fix those first"),
                arguments(Environment.only(CAPTURE, KAFKA), "server-not-in-environment", "add the server"),
                arguments(shop(CONNECT.mirrors(KAFKA)), "connect-mirror-loop", "one direction"),
                arguments(
                        Environment.only(
                                KAFKA,
                                OLD,
                                CONNECT.mirrors(OLD),
                                StatefulStack.kafkaConnect("back")
                                        .namespace("shop")
                                        .uses(OLD)
                                        .mirrors(KAFKA)),
                        "connect-mirror-loop",
                        "one direction"),
                arguments(shop(CONNECT.image("apache/kafka:3.9.2")), "connect-worker-illegal", "apache/kafka"),
                arguments(shop(CONNECT.config("group.id", "x")), "connect-worker-illegal", "remove"),
                arguments(shop(CONNECT.config("a\nlisteners", "x")), "connect-worker-illegal", "letters"),
                arguments(shop(CONNECT.plugin("a", "a:1", "/a; id")), "connect-worker-illegal", "directory"),
                arguments(shop(CONNECT.clientsFrom("shop")), "option-not-secure", "remove"),
                arguments(shop(CONNECT.storage("1Gi")), "option-without-effect", "remove"),
                arguments(shop(CONNECT.captures(DB, "orders")), "connector-illegal", "add the tables"),
                arguments(shop(CONNECT.captures(DB, "orders", "outbox")), "connector-illegal", "public.outbox"),
                arguments(
                        shop(CONNECT.captures(DB, "orders", "public.a'$body$")), "connector-illegal", "without quotes"),
                arguments(shop(CONNECT.captures(DB, "a b", "public.a")), "login-illegal", "letters"),
                arguments(shop(CONNECT.captures(DB, null, "public.a")), "null-argument", ""),
                arguments(
                        shop(CONNECT.captures(DB, "order", "public.a")), "postgres-capture-database-unknown", "orders"),
                arguments(shop(CAPTURE.connectorConfig("orders", "a", "b")), "connector-illegal", capture),
                arguments(
                        shop(CAPTURE.connectorConfig(capture, "slot.failover", "false")),
                        "connector-illegal",
                        "remove"),
                arguments(
                        shop(CAPTURE.connectorConfig(capture, "snapshot.mode", "when_needed")),
                        "connector-illegal",
                        "initial"),
                arguments(shop(CAPTURE.connector(capture, "A", Map.of())), "connector-illegal", "rename"),
                arguments(shop(CONNECT.connector("a/b", "A", Map.of())), "connector-illegal", "letters"),
                arguments(shop(CONNECT.connector("a", "A", Collections.singletonMap("a", null))), "null-argument", ""),
                arguments(
                        shop(CONNECT.connector("a", "A", Map.of("db.password", "hunter22"))),
                        "setting-secret-as-text",
                        "envFromSecret"),
                arguments(
                        shop(CAPTURE.connectorConfig(capture, "x.password", "hunter22")),
                        "setting-secret-as-text",
                        "envFromSecret"),
                arguments(
                        shop(CONNECT.mirrors(
                                "a", Map.of("sasl.jaas.config", "M required username=\"a\" password=\"hunter22\";"))),
                        "setting-secret-as-text",
                        "envFromSecret"),
                arguments(
                        shop(CAPTURE.connectorConfig(capture, "a", "${env:DB_PASWORD}")),
                        "connector-variable-unknown",
                        "DB_PASSWORD"),
                arguments(shop(CONNECT.mirrors("a", Map.of())), "connector-illegal", "add it"),
                unfit(DB.mayLoseWrites(), ".withoutMayLoseWrites()"),
                unfit(DB.image("example.com/patroni:16.14"), "upgrade to 17"),
                unfit(DB.config("wal_level", "replica"), "remove"),
                unfit(DB.config("synchronized_standby_slots", "db_1"), "remove"),
                unfit(DB.config("max_wal_senders", "3"), "max_wal_senders"),
                unfit(DB.leaderIn(StatefulStack.etcd("etcd").clientView()), ".leaderIn"));
    }

    private static Arguments unfit(PostgreSqlStack db, String fix) {
        return arguments(Environment.only(KAFKA, db, CAPTURE), "postgres-failover-slots-unfit", fix);
    }

    @ParameterizedTest(name = "{1}: {2}")
    @MethodSource("mistakes")
    void aMistakeHasAFix(Environment environment, String rule, String fix) {
        List<Finding> findings = environment.stacks().stream()
                .flatMap(stack -> stack.findings().stream())
                .toList();
        assertThat(findings)
                .anyMatch(finding -> finding.id().equals(rule) && finding.fix().contains(fix));
        assertThat(findings.toString()).doesNotContain("hunter22");
    }

    static Stream<Environment> shops() {
        Environment shop = shop(CAPTURE.mirrors(OLD));
        return Stream.of(
                shop.monitoring(Prometheus.operator("release", "prometheus")),
                shop.development().openShift(),
                shop.externalSecrets(),
                shop(CAPTURE.namespace("streams")),
                shop(CAPTURE.namespace("streams")).externalSecrets(),
                shop(CAPTURE.stopped()),
                Environment.only(KAFKA, DB.pooler(), CAPTURE.clientsFrom("shop")),
                Environment.only(KAFKA.certificateLogin("connect"), CONNECT).secure());
    }

    @ParameterizedTest
    @MethodSource("shops")
    void itHasNoWarningAndNeedsNoManualSecret(Environment shop) {
        var lint = StatefulStack.lint().text("shop.yaml", shop.yaml()).run();
        assertThat(shop.manifests().findings()).allMatch(finding -> finding.severity() == Severity.INFO);
        assertThat(lint.findings()).allMatch(finding -> finding.severity() == Severity.INFO);
        assertThat(SecretNeeds.in(lint.documents(), Systems.changes()).stream()
                        .flatMap(need -> need.keys().values().stream()))
                .allMatch(key -> key.format() != Credential.Format.MANUAL
                        || key.toString().contains("copy from"));
    }

    @Test
    void callsAddUpInAnyOrder() {
        assertThat(Golden.withoutCalls(shop(CAPTURE.mirrors(OLD)
                                .captures(DB, "orders", "public.a")
                                .mirrors(OLD))
                        .yaml()))
                .isEqualTo(Golden.withoutCalls(shop(CONNECT.captures(DB, "orders", "public.a", "public.outbox")
                                .mirrors(OLD))
                        .yaml()));
    }

    @Test
    void aMirrorNeverCopiesTheLedgerOrTheWorkersState() {
        String excluded = settings(
                        shop(CONNECT.mirrors(OLD).connectorConfig("mirror-old", "topics.exclude", "logs")),
                        "mirror-old")
                .get("topics.exclude");
        assertThat(List.of("_statefulstack", "connect.connect-offsets", "logs", "orders.status", "_schemas"))
                .filteredOn(topic -> !topic.matches(excluded.replace(',', '|')))
                .containsExactly("orders.status", "_schemas");
    }

    @Test
    void aMirrorOnlyReadsItsSource() {
        assertThat(shop(CONNECT.mirrors(OLD))
                        .stacks()
                        .get(2)
                        .yaml()
                        .lines()
                        .map(String::strip)
                        .filter(line -> line.startsWith("acl connect")))
                .containsExactly(
                        "acl connect LITERAL DESCRIBE GROUP *",
                        "acl connect LITERAL DESCRIBE_CONFIGS TOPIC *",
                        "acl connect LITERAL READ TOPIC *");
    }

    @Test
    void aValueStaysText() throws IOException {
        String value = "ä\\n\nlisteners=x";
        Properties read = new Properties();
        read.load(new StringReader(file(shop(CONNECT.config("client.id", value)), "worker.properties")));
        assertThat(read).containsEntry("client.id", value).containsEntry("listeners", "https://:8443");
    }

    @Test
    void slotsHaveValidAndDistinctNames() {
        assertThat(Stream.of("a_b", "a-b", "A_b", "a".repeat(57), "a".repeat(56))
                        .map(database -> new Publication("connect", database, List.of()).name()))
                .doesNotHaveDuplicates()
                .allMatch(name -> name.matches("[a-z0-9_]{1,63}"));
    }
}
