package dev.statefulstack.internal.systems.connect;

import static dev.statefulstack.internal.systems.connect.KafkaConnectTest.CAPTURE;
import static dev.statefulstack.internal.systems.connect.KafkaConnectTest.CONNECT;
import static dev.statefulstack.internal.systems.connect.KafkaConnectTest.DB;
import static dev.statefulstack.internal.systems.connect.KafkaConnectTest.KAFKA;
import static dev.statefulstack.internal.systems.connect.KafkaConnectTest.OLD;
import static dev.statefulstack.internal.systems.connect.KafkaConnectTest.settings;
import static dev.statefulstack.internal.systems.connect.KafkaConnectTest.shop;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.systems.connect.ops.ConnectHealth;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.stack.Environment;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The findings and derived settings that keep data from going missing between a source and its destination. */
class DeliveryTest {
    private static final String OF_DB = "capture-db-orders";
    private static final String OF_OLD = "mirror-old";
    private static final KafkaConnectStack MIRROR = CONNECT.mirrors(OLD);
    private static final String FILTER = "connector-filter-matches-nothing";
    private static final String DIFFERS = "connect-mirror-target-differs";
    private static final String UNRESOLVED = "connector-reference-unresolved";

    private static Environment capture(String key, String value) {
        return shop(CAPTURE.connectorConfig(OF_DB, key, value));
    }

    private static Environment mirror(String key, String value) {
        return shop(MIRROR.connectorConfig(OF_OLD, key, value));
    }

    private static Environment plugin(String key, String value) {
        return shop(CONNECT.envFromSecret("PW", "reports", "password").connector("a", "A", Map.of(key, value)));
    }

    private static Environment between(KafkaStack source, KafkaStack target) {
        return Environment.only(source, target, MIRROR).secure();
    }

    static Stream<Arguments> mistakes() {
        KafkaStack compacted = OLD.topic("customers", 6).topicConfig("customers", "cleanup.policy", "compact");
        return Stream.of(
                arguments(mirror("topics", "payments,orders-*"), FILTER, "write orders-.*"),
                arguments(mirror("groups.exclude", "test*"), FILTER, "write test.*"),
                arguments(
                        Environment.only(compacted, KAFKA, MIRROR.connectorConfig(OF_OLD, "topics", "costumers")),
                        FILTER,
                        "whole name"),
                arguments(mirror("topics", "*"), "connector-illegal", "write .*"),
                arguments(capture("column.exclude.list", "outbox.ssn"), FILTER, "public.outbox.ssn"),
                arguments(
                        shop(CAPTURE.captures(DB, "orders", "public.later")
                                .connectorConfig(OF_DB, "column.include.list", "public.outbox.id")),
                        FILTER,
                        "public.later[.].*"),
                arguments(capture("errors.tolerance", "all"), "connector-skips-records", "message.max.bytes"),
                arguments(
                        capture("event.processing.failure.handling.mode", "warn"), "connector-skips-records", "remove"),
                arguments(mirror("errors.tolerance", "all"), "connector-skips-records", "max.message.bytes"),
                arguments(plugin("errors.tolerance", "all"), "connector-skips-records", "deadletterqueue"),
                arguments(between(compacted, KAFKA.topic("customers", 6)), DIFFERS, "remove the declaration"),
                arguments(
                        between(compacted, KAFKA.topic("customers", 6).topicConfig("customers", "retention.ms", "-1")),
                        DIFFERS,
                        "source's settings"),
                arguments(
                        Environment.only(KAFKA.topic("connect.db.orders.outbox", 1), DB, CAPTURE),
                        "connect-table-not-captured",
                        "topicOf"),
                arguments(between(OLD.topic("a", 6), KAFKA.topic("a", 3)), DIFFERS, "source's settings"),
                arguments(
                        between(OLD.config("log.retention.hours", "2160"), KAFKA.topic("a", 3)),
                        DIFFERS,
                        "partial.topics"),
                arguments(
                        between(OLD.config("message.max.bytes", "8000000"), KAFKA.topic("a", 3)),
                        DIFFERS,
                        "partial.topics"),
                arguments(between(OLD.topic("device-heartbeats", 1), KAFKA), DIFFERS, "use that name"),
                arguments(mirror("topic.exclude", "a"), "setting-misspelt", "topics.exclude"),
                arguments(mirror("topics.blacklist", "a"), "setting-misspelt", "topics.exclude"),
                arguments(
                        mirror("source.consumer.max.poll.record", "1"),
                        "setting-misspelt",
                        "source.consumer.max.poll.records"),
                arguments(mirror("max.request.size", "1"), "setting-unknown", "producer.override.max.request.size"),
                arguments(capture("column.blacklist", "a"), "setting-misspelt", "column.exclude.list"),
                arguments(capture("max.batch.size", "1k"), "setting-value-invalid", "integer"),
                arguments(
                        shop(CONNECT.mirrors("far", Map.of("bootstrap.servers", "a:1", "topics.exclude", "pii"))),
                        "setting-misspelt",
                        "mirror-far"),
                arguments(shop(CONNECT.config("value.convertor", "A")), "setting-misspelt", "value.converter"),
                arguments(shop(CONNECT.config("producer.linger.mss", "1")), "setting-misspelt", "producer.linger.ms"),
                arguments(shop(CONNECT.config("offset.flush.interval.ms", "10s")), "setting-value-invalid", "10000"),
                arguments(
                        shop(CONNECT.config("config.storage.replication.factor", "5")),
                        "connect-setting-impairs-workers",
                        "remove"),
                arguments(
                        shop(CONNECT.config("topic.creation.enable", "false")),
                        "connect-setting-impairs-workers",
                        "remove"),
                arguments(capture("heartbeat.interval.ms", "0"), "connect-setting-impairs-workers", "remove"),
                arguments(plugin("user", "${PW}"), UNRESOLVED, "write ${env:PW}"),
                arguments(plugin("user", "$(PW)"), UNRESOLVED, "write ${env:PW}"),
                arguments(plugin("user", "${file:/a:b}"), UNRESOLVED, "config.providers"),
                arguments(plugin("user", "${secrets:shop/a:b}"), UNRESOLVED, "envFromSecret"),
                arguments(plugin("aws.secret.access.key", "hunter22"), "setting-secret-as-text", "envFromSecret"),
                arguments(plugin("azblob.account.key", "hunter22"), "setting-secret-as-text", "envFromSecret"),
                arguments(
                        plugin("value.converter.basic.auth.user.info", "a:hunter22"),
                        "setting-secret-as-text",
                        "envFromSecret"),
                arguments(plugin("topics", "orders"), "connector-topic-not-granted", "Grant.read(\"orders\")"),
                arguments(
                        Environment.only(
                                        KAFKA.login(
                                                "mailer", Grant.read(CAPTURE.topicOf(DB, "orders", "public.outbx"))),
                                        DB,
                                        CAPTURE)
                                .secure(),
                        "connect-table-not-captured",
                        "public.outbox"),
                arguments(
                        Environment.only(KAFKA, DB.login("connect"), CAPTURE).secure(),
                        "postgres-capture-widens-login",
                        "another name"),
                arguments(
                        Environment.only(
                                        KAFKA,
                                        DB,
                                        CAPTURE,
                                        StatefulStack.deployment("app")
                                                .namespace("shop")
                                                .image("a:1")
                                                .login("connect")
                                                .uses(DB))
                                .secure(),
                        "postgres-capture-widens-login",
                        "another name"));
    }

    private static List<Finding> findings(Environment environment) {
        return environment.stacks().stream()
                .flatMap(stack -> stack.findings().stream())
                .filter(finding -> finding.severity() != Severity.INFO)
                .toList();
    }

    /** Only the invalid expression has never worked. */
    @ParameterizedTest(name = "{1}: {2}")
    @MethodSource("mistakes")
    void aMistakeGetsAWarningWithAFix(Environment environment, String rule, String fix) {
        assertThat(findings(environment))
                .anyMatch(finding -> finding.id().equals(rule)
                        && finding.fix().contains(fix)
                        && (finding.severity() == Severity.WARNING || rule.equals("connector-illegal")));
        assertThat(findings(environment).toString()).doesNotContain("hunter22");
    }

    static Stream<Environment> correct() {
        return Stream.of(
                plugin("table.name.format", "${topic}"),
                plugin("pk.key", "id"),
                plugin("topics", "connect.own"),
                shop(CONNECT.config("config.providers", "file").connector("a", "A", Map.of("user", "${file:/a:b}"))),
                capture("column.exclude.list", ".*[.]ssn"),
                capture("column.mask.with.3.chars", "public.outbox.ssn"),
                capture("transforms.outbox.table.field.event.key", "aggregateid"),
                shop(CAPTURE.connectorConfig(OF_DB, "converters", "isbn").connectorConfig(OF_DB, "isbn.type", "A")),
                mirror("topics", "orders[.].*"),
                between(OLD.topic("a", 3), KAFKA.topic("a", 3).topicConfig("a", "retention.ms", "-1")),
                between(OLD.config("log.retention.hours", "2160"), KAFKA.login("mailer", Grant.read("customers"))),
                Environment.only(
                        OLD.topic("a", 6), KAFKA.topic("a", 3), MIRROR.connectorConfig(OF_OLD, Mirror.PARTIAL, "a")));
    }

    @ParameterizedTest
    @MethodSource("correct")
    void aCorrectDeclarationGetsNone(Environment environment) {
        assertThat(findings(environment)).isEmpty();
    }

    @Test
    void theGeneratedSettingsExist() {
        ConnectSettings known = new ConnectSettings(Version.of(4, 3, 0));
        Map.of(OF_DB, Capture.KIND, OF_OLD, Mirror.KIND)
                .forEach((name, kind) -> assertThat(settings(shop(CAPTURE.mirrors(OLD)), name))
                        .allSatisfy((key, value) -> assertThat(
                                        key.matches(Connector.KIND + "|" + Mirror.FIXED)
                                                ? null
                                                : known.ofConnector(kind, key, value))
                                .isNull()));
    }

    @Test
    void noFilterHidesTheSignalTable() {
        assertThat(settings(capture("column.include.list", "public.outbox.id"), OF_DB))
                .containsEntry("column.include.list", "public.outbox.id,capture_connect_orders[.]signals[.].*");
        assertThat(settings(capture("column.exclude.list", ".*ssn,.*data"), OF_DB))
                .containsEntry("column.exclude.list", ".*ssn,(?!capture_connect_orders[.]signals[.])(?:.*data)");
        assertThat(settings(capture("signal.enabled.channels", "jmx"), OF_DB))
                .containsEntry("signal.enabled.channels", "jmx,source");
        assertThat(settings(capture("notification.enabled.channels", "log"), OF_DB))
                .containsEntry("notification.enabled.channels", "log,sink");
    }

    @Test
    void sizesFollowTheLargestRecord() {
        String size = "producer.override.max.request.size";
        KafkaStack large = KAFKA.topic("a", 1).topicConfig("a", "max.message.bytes", "8388608");
        assertThat(settings(shop(CAPTURE), OF_DB)).doesNotContainKey(size).containsEntry("snapshot.fetch.size", "255");
        assertThat(settings(Environment.only(large, DB, CAPTURE), OF_DB))
                .containsEntry(size, "8388608")
                .containsEntry("snapshot.fetch.size", "32");
        assertThat(settings(Environment.only(large, DB, CAPTURE.config("producer.max.request.size", "5")), OF_DB))
                .doesNotContainKey(size);
        assertThat(settings(between(OLD.config("message.max.bytes", "50000000"), KAFKA), OF_OLD))
                .containsEntry(size, "50000000")
                .containsEntry("producer.override.buffer.memory", "50000000");
    }

    @Test
    void applyAsksOnlyAboutDeclaredConnectors() {
        String connector =
                "\"%s\":{\"status\":{\"connector\":{\"state\":\"RUNNING\"},\"tasks\":[{\"state\":\"%s\"}]},\"info\":{\"config\":{\"%s\":\"a\"}}}";
        String answer = "{"
                + String.join(
                        ",",
                        connector.formatted("a", "FAILED", Connector.KIND),
                        connector.formatted("b", "RUNNING", Connector.KIND),
                        connector.formatted("by-hand", "FAILED", "other"))
                + "}";
        assertThat(ConnectHealth.DECLARED.facts().apply(answer))
                .extracting(Fact::what)
                .containsExactly("the connector a has failed");
        assertThat(ConnectHealth.DECLARED.isAnsweredBy("{\"error_code\":500}")).isFalse();
    }
}
