package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.manifest.CallRecord;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.postgresql.PostgreSqlStack;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The record of a stack's calls. {@code OptionSummaryTest} shows that every option changes it. */
class RecordedCallsTest {
    private static final KafkaStack KAFKA = StatefulStack.kafka("kafka").namespace("shop");
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("shop");

    private static List<String> records(Manifests manifests) {
        return manifests.documents().stream()
                .map(CallRecord::textIn)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    /** Users have stored it, so another spelling needs a new format. */
    @Test
    void oneObjectHasTheCallsInTheStoredFormat() {
        PostgreSqlStack db = DB.secure()
                .memory("4Gi")
                .login("orders")
                .login("mailer", Grant.read("orders"))
                .backup(Backup.toS3("s3://backups/eu", "keys").keep(7))
                .env("GREETING", "a \"b\" \\ ${NAME} <path:a#b>\tü")
                .editPods(pod -> pod.getSpec().setRuntimeClassName("gvisor"));

        assertThat(records(db.manifests())).containsExactly("""
                format=1
                .backup(Backup.toS3("s3://backups/eu", "keys"))
                .backup(...keep(7))
                .editPods(...)
                .env("GREETING", "a \\"b\\" \\\\ \\u0024{NAME} \\u003cpath:a#b>\\u0009ü")
                .login("mailer")
                .login("mailer", Grant.read("orders"))
                .login("orders")
                .memory("4Gi")
                .secure()
                """);
        assertThat(db.yaml()).contains("\n      .login(\"mailer\")\n");
    }

    @Test
    void defaultsAndOverriddenOrUndoneCallsAreLeftOut() {
        KafkaStack kafka = KAFKA.replicas(3)
                .memory("8Gi")
                .memory("2Gi")
                .clientPort(9092)
                .monitoring(Prometheus.operator())
                .withoutMonitoring()
                .withoutPlain()
                .preferNodeSpread();

        assertThat(records(Environment.only(kafka).mayLoseWrites().manifests())).containsExactly("format=1\n");
    }

    @Test
    void onlyTheLastValueOfASettingCounts() {
        KafkaStack kafka = KAFKA.topic("orders", 1).topicConfig("orders", "retention.ms", "86400000");

        assertThat(records(
                        kafka.topicConfig("orders", "retention.ms", "3600000").manifests()))
                .singleElement()
                .asString()
                .contains("3600000")
                .doesNotContain("86400000");
    }

    static Stream<AnyStack> withSecrets() {
        var own = StatefulStack.of("own").image("example.com/own:1").port("http", 80);
        var connect = StatefulStack.kafkaConnect("connect").namespace("shop").uses(KAFKA);
        return Stream.of(
                own.env("DB_PASSWORD", "Zq7hidden"),
                own.env("URL", "postgres://bob:Zq7hidden@db/orders"),
                own.command("serve", "--password", "Zq7hidden"),
                own.arg("--password").arg("Zq7hidden"),
                own.file("/etc/own.conf", "Zq7hidden"),
                own.readiness(Probe.exec("check", "--password", "Zq7hidden")),
                DB.hba("host all all all ldap ldapserver=a ldapbasedn=b ldapbindpasswd=Zq7hidden"),
                connect.connector("a", "com.example.Sink", Map.of("topics", "a", "api.tokens", "Zq7hidden")));
    }

    @ParameterizedTest
    @MethodSource("withSecrets")
    void secretValuesAreLeftOut(AnyStack stack) {
        Environment environment = Environment.only(KAFKA, stack);
        Pipeline pipeline = Pipeline.of((StackBase<?>) environment.stacks().getLast());

        assertThat(pipeline.documents().stream().map(CallRecord::textIn).filter(text -> !text.isEmpty()))
                .singleElement()
                .asString()
                .doesNotContain("Zq7");
    }

    @Test
    void theLongestListsAreCountedUntilTheRecordFits() {
        List<String> calls = Stream.of(
                        IntStream.range(0, 10_000).mapToObj(i -> ".topic(\"t" + i + "\", 1)"),
                        IntStream.range(0, 1200).mapToObj(i -> ".login(\"üüüüüüüüüü" + i + "\")"),
                        Stream.of(".heap(\"1Gi\")"))
                .flatMap(each -> each)
                .toList();
        CallRecord record = CallRecord.of(calls);

        assertThat(record.text())
                .matches(
                        "format=1\n\\.heap\\(\"1Gi\"\\)\n\\.login: 1200 calls #\\w{8}\n\\.topic: 10000 calls #\\w{8}\n");
        assertThat(CallRecord.parse(record.text())).isEqualTo(record);
        assertThat(CallRecord.of(calls.subList(0, 1700)).text().getBytes(StandardCharsets.UTF_8).length)
                .isBetween(30_000, 32 * 1024);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "format=2\n.heap(\"1Gi\")\n", "format=1\nheap\n", "format=1\n.topic: many calls #a\n"})
    void anotherFormatOrADamagedRecordIsNotRead(String text) {
        assertThat(CallRecord.parse(text)).isNull();
    }
}
