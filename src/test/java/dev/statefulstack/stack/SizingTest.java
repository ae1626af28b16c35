package dev.statefulstack.stack;

import static dev.statefulstack.Golden.withoutCalls;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.internal.generate.MemoryUse;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.nodes.TestedSystem;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.valkey.ValkeyStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SizingTest {
    private static final ValkeyStack VALKEY = StatefulStack.valkey("db").replicas(3);
    private static final KafkaStack KAFKA =
            StatefulStack.kafka("db").replicas(3).storage("10Gi");

    private static final KafkaConnectStack CONNECT =
            StatefulStack.kafkaConnect("connect").uses(KAFKA);

    static Stream<Arguments> smallestSizes() {
        return Stream.of(
                Arguments.of(VALKEY, 64),
                Arguments.of(VALKEY.secure(), 64),
                Arguments.of(VALKEY.replicas(1), 64),
                Arguments.of(VALKEY.replicas(1).withoutDisk().secure(), 64),
                Arguments.of(StatefulStack.etcd("db"), 128),
                Arguments.of(StatefulStack.zookeeper("db"), 512),
                Arguments.of(KAFKA, 1024),
                Arguments.of(KAFKA.secure(), 1024),
                Arguments.of(CONNECT, 768),
                Arguments.of(StatefulStack.postgresql("db"), 512),
                Arguments.of(StatefulStack.postgresql("db").backup(Backup.toS3("s3://backups/eu1", "s3-keys")), 512),
                Arguments.of(StatefulStack.rabbitmq("db"), 512),
                Arguments.of(StatefulStack.rabbitmq("db").secure(), 512),
                Arguments.of(StatefulStack.elasticsearch("db"), 1024),
                Arguments.of(StatefulStack.cassandra("db"), 2048));
    }

    @ParameterizedTest
    @MethodSource("smallestSizes")
    void aFullServerFitsAndMoreMemoryLowersNoLimit(StackBase<?> stack, int smallest) {
        Random random = new Random(1);
        List<MemoryUse> smaller = fullServer(stack.memory(smallest + "Mi"));
        assertThat(smaller).isNotEmpty().first().matches(part -> part.bytes() > 0);
        for (int mebibytes = smallest; mebibytes < 300 << 10; mebibytes += 1 + random.nextInt(mebibytes / 20)) {
            List<MemoryUse> parts = fullServer(stack.memory(mebibytes + "Mi"));
            assertThat(parts.stream().mapToLong(MemoryUse::bytes).sum())
                    .as("%dMi: %s", mebibytes, parts)
                    .isLessThanOrEqualTo((long) mebibytes << 20);
            for (int i = 0; i < parts.size(); i++) {
                assertThat(parts.get(i).bytes())
                        .as("%dMi: %s", mebibytes, parts.get(i))
                        .isGreaterThanOrEqualTo(smaller.get(i).bytes());
            }
            Sizing sizing = sizing(stack.memory(mebibytes + "Mi"));
            assertThat(sizing.fullHeap().stream().mapToLong(MemoryUse::bytes).sum())
                    .as("%dMi: %s", mebibytes, sizing.fullHeap())
                    .isLessThanOrEqualTo(sizing.resident().bytes());
            smaller = parts;
        }
    }

    private static List<MemoryUse> fullServer(StackBase<?> stack) {
        return sizing(stack).fullServer();
    }

    private static Sizing sizing(StackBase<?> stack) {
        return stack.sizing(new Settings(stack.options()));
    }

    @Test
    void theDefaultValkeyHoldsWhatSixtyPercentOfAGibibyteDid() {
        assertThat(number(VALKEY.secure(), "maxmemory") - number(VALKEY, "repl-backlog-size"))
                .isGreaterThan(644_245_094 - (10 << 20));
        assertThat(number(VALKEY.secure(), "maxclients")).isEqualTo(10_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"256Mi", "1Gi", "2Gi", "4Gi", "16Gi"})
    void thePageHasTheLimitsOfValkey(String memory) throws IOException {
        ValkeyStack stack = VALKEY.memory(memory);
        assertThat(Files.readAllLines(Path.of("src/doc/deploy/sizing.md")))
                .contains("| %s | %sMi | %s | %s | %sMi |"
                        .formatted(
                                memory,
                                number(stack, "maxmemory") >> 20,
                                number(stack.secure(), "maxclients"),
                                number(stack, "maxclients"),
                                number(stack, "client-output-buffer-limit replica") >> 20));
    }

    private static long number(ValkeyStack stack, String directive) {
        return Long.parseLong(Pattern.compile("(?s)valkey\\.conf: \\|.*?\\n +" + directive + " (\\d+)")
                .matcher(stack.yaml())
                .results()
                .findFirst()
                .orElseThrow()
                .group(1));
    }

    static Stream<Arguments> findings() {
        String capacity = "setting-exceeds-capacity";
        String retention = "kafka-retention-exceeds-volume";
        return Stream.of(
                Arguments.of(VALKEY.config("maxmemory", "1200mb"), capacity, "1200Mi for its copy in a fork"),
                Arguments.of(VALKEY.secure().config("maxclients", "20000"), capacity, "937Mi for maxclients"),
                Arguments.of(VALKEY.config("client-output-buffer-limit", "replica 1gb 0 0"), capacity, "1024Mi"),
                Arguments.of(StatefulStack.etcd("db").config("snapshot-count", "10000"), capacity, "2500Mi"),
                Arguments.of(KAFKA.topic("a", 12).topicConfig("a", "retention.bytes", "5368709120"), retention, "72Gi"),
                Arguments.of(
                        KAFKA.config("log.retention.bytes", "1073741824")
                                .topic("a", 3)
                                .topic("b", 2),
                        retention,
                        "10Gi on a broker, of which this topic has 6Gi"),
                Arguments.of(
                        VALKEY.helperResources("sentinels", "1", "1Gi"),
                        "option-without-effect",
                        "use one of sentinel"),
                Arguments.of(VALKEY.helperResources("sentinel", "1", "1GB"), "quantity-illegal", "1GB"),
                Arguments.of(KAFKA.secure().config("max.connections", "20000"), capacity, "1250Mi for max.connections"),
                Arguments.of(
                        StatefulStack.postgresql("db").config("max_connections", "1000"),
                        capacity,
                        "2500Mi for max_connections"),
                Arguments.of(StatefulStack.postgresql("db").memory("256Mi"), capacity, "raise .memory(size)"),
                Arguments.of(
                        StatefulStack.rabbitmq("db").config("connection_max", "100000"),
                        capacity,
                        "for connection_max"),
                Arguments.of(
                        StatefulStack.cassandra("db").config("native_transport_max_concurrent_connections", "65536"),
                        capacity,
                        "run out of heap"),
                Arguments.of(
                        StatefulStack.zookeeper("db").env("ZK_SERVER_HEAP", "2000"), capacity, "2000Mi for the heap"),
                Arguments.of(StatefulStack.etcd("db").memory("512Mi"), "etcd-quota-far-above-memory", "5120Mi"),
                Arguments.of(VALKEY.memory("64Gi"), capacity, "raise .storage(size)"),
                Arguments.of(VALKEY.config("maxmemory", "0"), "setting-impairs-stack", "OOM-killed"),
                Arguments.of(
                        StatefulStack.rabbitmq("db").config("vm_memory_high_watermark.absolute", "4GB"),
                        capacity,
                        "remove the call"),
                Arguments.of(KAFKA.grace(30), "setting-impairs-stack", "600 seconds"),
                Arguments.of(KAFKA.dedicatedControllers(3).startup(Probe.tcp("kafka")), "probe-port-unknown", "kafka"));
    }

    @ParameterizedTest
    @MethodSource("findings")
    void whatCannotWorkIsReported(StackBase<?> stack, String rule, String text) {
        assertThat(Pipeline.of(stack).findings())
                .filteredOn(finding -> finding.rule().id().equals(rule))
                .singleElement()
                .asString()
                .contains(text);
    }

    @Test
    void theTasksOfConnectMustFitWhileAWorkerIsDown() {
        KafkaConnectStack busy = CONNECT.connector("sink", "a.Sink", Map.of("topics", "a", "tasks.max", "40"));

        assertThat(Environment.only(KAFKA, busy.replicas(2))
                        .stacks()
                        .get(1)
                        .findings()
                        .toString())
                .contains("1280Mi for its share of tasks.max");
        assertThat(Environment.only(KAFKA, busy.replicas(3))
                        .stacks()
                        .get(1)
                        .findings()
                        .toString())
                .doesNotContain("setting-exceeds-capacity");
    }

    @Test
    void thePageHasTheConnectionLimits() throws IOException {
        String page = Files.readString(Path.of("src/doc/deploy/sizing.md"));
        Pattern limit =
                Pattern.compile("(?:MAX_CONNECTIONS\\s+value: .|connection_max = |concurrent_connections=)(\\d+)");
        for (ServerBase<?> stack :
                List.<ServerBase<?>>of(KAFKA, StatefulStack.rabbitmq("db"), StatefulStack.cassandra("db"))) {
            assertThat(page)
                    .contains(limit.matcher(stack.secure().yaml() + stack.yaml())
                            .results()
                            .map(match -> match.group(1))
                            .collect(Collectors.joining(" | ", "` | ", " |")));
        }
    }

    @Test
    void theFormerMaxmemoryIsOfferedOnlyWhereItFits() {
        assertThat(planTo("1Gi")).contains("valkey-maxmemory-lowered", "663900652\")");
        assertThat(planTo("512Mi")).contains("valkey-maxmemory-lowered").doesNotContain(".config(\"maxmemory");
    }

    private static String planTo(String memory) {
        return Changes.between(
                        Snapshot.ofText("old", VALKEY.yaml()),
                        Snapshot.ofText("new", VALKEY.memory(memory).yaml()))
                .verdicts()
                .stream()
                .map(verdict -> verdict.id() + " " + verdict.remedy().fix())
                .toList()
                .toString();
    }

    @Test
    void topicsThatFitOrAreOnlyCompactedGetNoWarning() {
        KafkaStack kafka = KAFKA.config("log.retention.bytes", "1073741824")
                .topic("a", 4)
                .topic("b", 50)
                .topicConfig("b", "cleanup.policy", "compact");
        assertThat(Pipeline.of(kafka).findings().toString()).doesNotContain("kafka-retention");
    }

    static Stream<BuiltInBase<?>> systems() {
        return Stream.concat(
                Stream.of(VALKEY.proxy("haproxy:3.2.27")),
                TestedSystem.allNamed("db").map(stack -> (BuiltInBase<?>) stack));
    }

    @ParameterizedTest
    @MethodSource("systems")
    void startupAndGraceReachOnlyTheMembers(BuiltInBase<?> stack) {
        assertThat(withoutCalls(stack.secure()
                        .startup(Probe.exec("has-started"))
                        .grace(4321)
                        .yaml()))
                .containsOnlyOnce("has-started")
                .containsOnlyOnce("terminationGracePeriodSeconds: 4321");
    }

    @ParameterizedTest
    @CsvSource({"reconcile, 2", "backup, 8", "restore-test, 4", "backup-agent, 1", "metrics, 1", "tls-probe, 1"})
    void eachHelperGetsItsResources(String helper, int containers) {
        String yaml = StatefulStack.postgresql("db")
                .secure()
                .backup(Backup.toS3("s3://backups/shop", "s3"))
                .monitoring(Prometheus.withoutOperator())
                .helperResources(helper, "123m", "777Mi")
                .yaml();
        assertThat(yaml.lines().filter(line -> line.endsWith("cpu: 123m"))).hasSize(containers);
        assertThat(yaml.lines().filter(line -> line.endsWith("memory: 777Mi"))).hasSize(2 * containers);
    }

    @Test
    void otherLimitsFollowTheSizeUnlessTheUserSetsThem() {
        assertThat(withoutCalls(VALKEY.secure()
                        .helperResources("sentinel", "1", "264Mi")
                        .yaml()))
                .contains("maxclients='5120'");
        assertThat(withoutCalls(StatefulStack.zookeeper("db").memory("16Gi").yaml()))
                .containsPattern("ZK_SERVER_HEAP\\s+value: .8192");
        assertThat(withoutCalls(StatefulStack.zookeeper("db")
                        .env("ZK_SERVER_HEAP", "700")
                        .yaml()))
                .containsOnlyOnce("ZK_SERVER_HEAP");
        var rabbitmq = StatefulStack.rabbitmq("db");
        assertThat(rabbitmq.memory("1Gi").yaml()).contains(" quorum_queue.wal_max_size_bytes = 268435456");
        assertThat(rabbitmq.memory("512Mi").yaml()).contains(" quorum_queue.wal_max_size_bytes = 33554432");
        assertThat(rabbitmq.memory("1Gi").version("4.2").yaml()).contains(" raft.wal_max_size_bytes = 268435456");
        assertThat(rabbitmq.yaml()).doesNotContain("wal_max_size_bytes");
        assertThat(withoutCalls(KAFKA.cpu("8").yaml())).containsPattern("RECOVERY_THREADS_PER_DATA_DIR\\s+value: .8");
        assertThat(withoutCalls(StatefulStack.etcd("db")
                        .env("ETCD_SNAPSHOT_COUNT", "5")
                        .env("GOMEMLIMIT", "off")
                        .yaml()))
                .doesNotContain("--snapshot-count")
                .containsOnlyOnce("GOMEMLIMIT");
        assertThat(withoutCalls(StatefulStack.elasticsearch("db")
                        .insecure()
                        .config("network.tcp.keep_idle", "60")
                        .yaml()))
                .doesNotContain("transport.tcp.keep");
    }
}
