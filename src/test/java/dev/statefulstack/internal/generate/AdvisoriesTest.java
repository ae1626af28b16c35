package dev.statefulstack.internal.generate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMq;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.kafka.KafkaImage;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.stack.StackBase;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Which versions get a mitigation, and which a warning. {@link ServerJvmTest} gives the flags to a real JVM. */
class AdvisoriesTest {
    private static final String FLAG = "-XX:-UseBASE64Intrinsics";
    private static final String LIMIT = "max.decompressed.message.bytes";
    private static final String VARIABLE = "KAFKA_MAX_DECOMPRESSED_MESSAGE_BYTES";
    private static final KafkaStack KAFKA =
            StatefulStack.kafka("db").namespace("shop").replicas(3);

    private static StackBase<?> stack(String system) {
        StackBase<?> stack = Systems.WITH_STACKS.stream()
                .filter(known -> known.name().equals(system))
                .findFirst()
                .orElseThrow()
                .stack()
                .apply("db");
        StackBase<?> complete = stack instanceof ElasticsearchStack search ? search.insecure() : stack;
        return complete.namespace("shop");
    }

    private static List<Finding> warnings(StackBase<?> stack) {
        return stack.findings().stream()
                .filter(finding -> finding.id().equals("image-vulnerable"))
                .toList();
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            kafka,      apache/kafka:3.9.2,                   CVE-2026-112375 CVE-2026-114349, 4.2.
            kafka,      apache/kafka:4.1.2,                   CVE-2026-112375 CVE-2026-114349, 4.2.
            kafka,      apache/kafka:4.2.1,                   CVE-2026-112375 CVE-2026-114349, 4.2.
            kafka,      example.com/kafka:4.3.1,              CVE-2026-112375 CVE-2026-114349, 4.3.
            postgresql, timescale/timescaledb-ha:pg18.6-ts2.30.0, CVE-2026-116331, 18.
            postgresql, example.com/patroni:16.15,            CVE-2026-116331, 16.
            rabbitmq,   rabbitmq:4.3.4-management,            CVE-2026-67419, 4.3.
            valkey,     valkey/valkey:9.1.1,                  GHSA-fq2f-crmw-q97r, 9.1.
            valkey,     redis:7.4.10,                         '', 7.4.
            redis,      redis:7.0.15,                         '', 7.2.
            redis,      redis:8.0,                            '', 8.2.
            redis,      redis:8.2.9-alpine,                   '', 8.2.
            etcd,       quay.io/coreos/etcd:v3.6.13,          GHSA-xg4h-6gfc-h4m8 GHSA-6vch-q96h-7gc3, 3.6.
            zookeeper,  zookeeper:3.9.6,                      CVE-2026-100300 CVE-2026-100302 CVE-2026-115448, 3.9.
            """)
    void anAffectedVersionGetsOneWarningWhoseFixWorks(String system, String image, String ids, String series) {
        StackBase<?> pinned = stack(system).image(image);
        assertThat(warnings(pinned)).singleElement().satisfies(warning -> {
            assertThat(warning.severity()).isEqualTo(Severity.WARNING);
            assertThat(String.join(" ", matches("((CVE|GHSA)\\S+)", warning.what())))
                    .isEqualTo(ids);
            assertThat(warning.fix()).startsWith("upgrade to " + series);
            assertThat(warnings(stack(system)
                            .image(matches("\\((\\S+)\\)", warning.fix()).getFirst())))
                    .isEmpty();
        });
        assertThat(warnings(pinned.allow("image-vulnerable", "our build has the patches")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            kafka,         apache/kafka:4.2.2,           true
            kafka,         apache/kafka:4.3.2,           true
            kafka,         apache/kafka:4.5.0,           true
            kafka,         confluentinc/cp-kafka:7.6.0,  true
            cassandra,     cassandra:5.0.9,              true
            cassandra,     cassandra:4.1.12,             false
            elasticsearch, elasticsearch:8.19.26,        true
            elasticsearch, elasticsearch:9.5.6,          true
            elasticsearch, elasticsearch:9.5.7,          false
            zookeeper,     zookeeper:3.9.7,              true
            zookeeper,     zookeeper:3.9,                true
            zookeeper,     zookeeper:3.8.8,              true
            postgresql,    example.com/patroni:16.16,    false
            postgresql,    example.com/patroni:16.17,    false
            rabbitmq,      rabbitmq:4.3.5,               false
            valkey,        valkey/valkey:9.0.1,          false
            valkey,        valkey/valkey:9.1.2,          false
            redis,         redis:7.2.16,                 false
            redis,         redis:8.2,                    false
            etcd,          quay.io/coreos/etcd:v3.6.14,  false
            """)
    void aFixedOrMitigatedVersionGetsNoWarning(String system, String image, boolean hasFlag) {
        StackBase<?> pinned = stack(system).image(image);
        assertThat(warnings(pinned)).isEmpty();
        assertThat(pinned.yaml().contains(FLAG)).isEqualTo(hasFlag);
    }

    @Test
    void noDefaultIsVulnerable() {
        assertThat(Systems.WITH_STACKS)
                .allSatisfy(system -> assertThat(warnings(stack(system.name()))).isEmpty());
    }

    /** Only Kafka's planner asks for limits, and only those of JVMs for flags, so a new row could otherwise have no effect. */
    @Test
    void everyMitigationReachesTheManifests() {
        for (Systems.Known system : Systems.WITH_STACKS) {
            for (Releases known : system.servers().releases()) {
                for (Releases.Series series : known.series()) {
                    Advisories advisories = new Advisories(known, series.newest());
                    String yaml = stack(system.name()).image(series.image()).yaml();
                    assertThat(yaml).contains(advisories.jvmOptions());
                    advisories.limits().forEach(limit -> assertThat(yaml).containsPattern("(?i)" + limit.key()));
                }
            }
        }
    }

    @Test
    void aDeclaredVersionCountsAndSoDoesAPrecondition() {
        assertThat(warnings(KAFKA.image("example.com/broker:7", KafkaImage.apache("4.0.2"))))
                .hasSize(1);
        assertThat(warnings(
                        StatefulStack.valkey("db").image("valkey/valkey:9.0.1").config("maxmemory-clients", "5%")))
                .singleElement()
                .satisfies(warning -> assertThat(warning.what()).contains("CVE-2026-130822"));
    }

    static List<Arguments> limits() {
        KafkaStack large = KAFKA.topic("scans", 1).topicConfig("scans", "max.message.bytes", "30000000");
        return List.of(
                arguments(KAFKA, "16777216", ""),
                arguments(KAFKA.dedicatedControllers(3), "16777216", ""),
                arguments(KAFKA.image("apache/kafka:4.2.2"), "16777216", ""),
                arguments(KAFKA.config("message.max.bytes", "5000000"), "16777216", ""),
                arguments(KAFKA.config("message.max.bytes", "20000000"), "20000000", ""),
                arguments(KAFKA.config("message.max.bytes", "2147483647"), "2147483639", ""),
                arguments(KAFKA.env("KAFKA_MESSAGE_MAX_BYTES", "20000000"), "20000000", ""),
                arguments(KAFKA.env(VARIABLE, "2000000"), "2000000", ""),
                arguments(large, "16777216", "30000000"),
                arguments(large.image("apache/kafka:4.3.1"), "", ""),
                arguments(large.config("message.max.bytes", "40000000"), "40000000", ""),
                arguments(large.config(LIMIT, "2000000"), "2000000", ""),
                arguments(large.topicConfig("scans", LIMIT, "2000000"), "16777216", "2000000"));
    }

    @ParameterizedTest
    @MethodSource("limits")
    void kafkasLimitFollowsTheDeclaredSizesUnlessTheUserSetsIt(KafkaStack stack, String brokers, String topic) {
        String yaml = stack.yaml();
        assertThat(String.join(" ", matches(VARIABLE + "\\s+value: \\W(\\d+)", yaml)))
                .isEqualTo(brokers);
        assertThat(String.join(" ", matches("config scans " + LIMIT + " (\\d+)", yaml)))
                .isEqualTo(topic);
    }

    @Test
    void theScriptsOfJobsAndWorkersPassTheFlag() {
        Set<String> launches = new TreeSet<>();
        for (String name : Golden.names()) {
            Golden.read(name)
                    .lines()
                    .filter(line -> line.contains("exec java ") || line.contains(" KAFKA_OPTS="))
                    .forEach(launches::add);
        }
        assertThat(launches).hasSizeGreaterThanOrEqualTo(3).allMatch(line -> line.contains(FLAG));
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true", "3, true"})
    void rabbitMq44NeedsAtLeast42(int minor, boolean isDirect) {
        String fix =
                RabbitMq.SPEC.releases().getFirst().unsupportedUpgradeFix(Version.of(4, minor, 8), Version.of(4, 4, 1));
        assertThat(fix.isEmpty()).isEqualTo(isDirect);
    }
}
