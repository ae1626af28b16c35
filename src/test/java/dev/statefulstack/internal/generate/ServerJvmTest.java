package dev.statefulstack.internal.generate;

import static dev.statefulstack.Golden.withoutCalls;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.script.Processes;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackBase;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts a real JVM with the generated flags. {@code -Dserver.java.home} selects another one than the test's. */
class ServerJvmTest {
    private static final String G1 = "-XX:+UseG1GC";
    private static final String Z = "-XX:+UseZGC";
    private static final String PARALLEL = "-XX:+UseParallelGC";
    private static final String MITIGATED = "-XX:-UseBASE64Intrinsics";
    private static final String UNMITIGATED = "-XX:+UseBASE64Intrinsics";

    private static final KafkaStack KAFKA = StatefulStack.kafka("kafka").namespace("shop");
    private static final KafkaConnectStack CONNECT =
            StatefulStack.kafkaConnect("connect").namespace("shop").uses(KAFKA);
    private static final CassandraStack CASSANDRA =
            StatefulStack.cassandra("db").namespace("shop");
    private static final ZooKeeperStack ZOOKEEPER =
            StatefulStack.zookeeper("zk").namespace("shop");
    private static final ElasticsearchStack SEARCH =
            StatefulStack.elasticsearch("search").namespace("shop").insecure().image("elasticsearch:9.4.10");

    /** Each row has a stack, its image's command line of flags and variables, and the collector that must run. */
    static List<Arguments> commandLines() {
        String apache = "KAFKA_JVM_PERFORMANCE_OPTS EXTRA_ARGS";
        return List.of(
                arguments(KAFKA, apache, G1),
                arguments(KAFKA.jvmOption(G1), apache, G1),
                arguments(KAFKA.jvmOption(Z), apache, Z),
                arguments(KAFKA.jvmOption(Z).jvmOption("-XX:-UseG1GC"), apache, Z),
                arguments(KAFKA.jvmOption(Z).jvmOption("-XX:-UseZGC"), apache, G1),
                arguments(KAFKA.jvmOption(Z).withoutJvmOption(Z).jvmOption(PARALLEL), apache, PARALLEL),
                arguments(KAFKA.env("EXTRA_ARGS", "-Da=b " + PARALLEL), apache, PARALLEL),
                arguments(KAFKA.image("confluentinc/cp-kafka:8.2.0").jvmOption(Z), G1 + " EXTRA_ARGS", Z),
                arguments(CONNECT.jvmOption("-XX:+UseSerialGC"), G1 + " KAFKA_OPTS", "-XX:+UseSerialGC"),
                arguments(
                        CASSANDRA.jvmOption(Z),
                        G1 + " -XX:G1HeapRegionSize=16m -XX:MaxTenuringThreshold=1 JVM_EXTRA_OPTS",
                        Z),
                arguments(SEARCH.jvmOption(Z), G1 + " ES_JAVA_OPTS", Z),
                arguments(ZOOKEEPER.jvmOption(Z), "SERVER_JVMFLAGS", Z),
                arguments(ZOOKEEPER.env("SERVER_JVMFLAGS", Z), "SERVER_JVMFLAGS JVMFLAGS", Z));
    }

    @ParameterizedTest
    @MethodSource("commandLines")
    void theJvmStartsWithTheChosenCollectorAndTheMitigation(StackBase<?> stack, String line, String collector)
            throws Exception {
        String home = System.getProperty("server.java.home", System.getProperty("java.home"));
        List<String> command =
                new ArrayList<>(List.of(Path.of(home, "bin", "java").toString(), "-Xmx128m"));
        String yaml = yaml(stack);
        for (String part : line.split(" ", -1)) {
            command.addAll(part.startsWith("-") ? List.of(part) : flags(yaml, part));
        }
        command.addAll(List.of("-XX:+PrintCommandLineFlags", "-version"));
        assertThat(Processes.output(new ProcessBuilder(command))).contains(collector, MITIGATED);
    }

    /** The image has Java 11. Later JVMs reject the flag. */
    @Test
    void cassandra4DisablesCms() {
        assertThat(flags(CASSANDRA.image("cassandra:4.1.12").jvmOption(G1).yaml(), "JVM_EXTRA_OPTS"))
                .endsWith("-XX:-UseConcMarkSweepGC", G1);
    }

    @Test
    void zooKeeperCachesAddressesForOneSecondUnlessTheUserSetsATime() {
        String ttl = "-Dsun.net.inetaddr.ttl=";
        assertThat(withoutCalls(ZOOKEEPER.yaml())).contains(ttl + 1);
        assertThat(withoutCalls(ZOOKEEPER.jvmOption(ttl + 5).yaml())).containsOnlyOnce(ttl);
        assertThat(withoutCalls(ZOOKEEPER.env("SERVER_JVMFLAGS", ttl + 5).yaml()))
                .containsOnlyOnce(ttl);
    }

    @Test
    void zooKeeperLimitsItsLogFilesUnlessTheUserSizesThem() {
        assertThat(ZOOKEEPER.yaml()).contains("txnLogSizeLimitInKb=32768", "preAllocSize=16384");
        assertThat(ZOOKEEPER.config("preAllocSize", "65536").yaml())
                .containsOnlyOnce("preAllocSize=")
                .doesNotContain("txnLogSizeLimitInKb")
                .contains("maxNotificationInterval=1000");
    }

    static List<Arguments> ownValues() {
        return List.of(
                arguments(KAFKA.jvmOption(UNMITIGATED), "EXTRA_ARGS"),
                arguments(KAFKA.env("KAFKA_OPTS", UNMITIGATED), "EXTRA_ARGS"),
                arguments(CONNECT.jvmOption(UNMITIGATED), "KAFKA_OPTS"),
                arguments(CASSANDRA.jvmOption(UNMITIGATED), "JVM_EXTRA_OPTS"),
                arguments(SEARCH.jvmOption(UNMITIGATED), "ES_JAVA_OPTS"),
                arguments(ZOOKEEPER.jvmOption(UNMITIGATED), "SERVER_JVMFLAGS"));
    }

    @ParameterizedTest
    @MethodSource("ownValues")
    void theUsersValueReplacesTheMitigation(StackBase<?> stack, String variable) {
        assertThat(yaml(stack)).contains(UNMITIGATED);
        assertThat(flags(yaml(stack), variable)).doesNotContain(MITIGATED);
    }

    static List<StackBase<?>> twoCollectors() {
        return List.of(
                KAFKA.jvmOption(Z).jvmOption(G1),
                CONNECT.jvmOption(Z).jvmOption(G1),
                CASSANDRA.jvmOption(Z).jvmOption(G1),
                SEARCH.jvmOption(Z).jvmOption(G1),
                ZOOKEEPER.jvmOption(Z).jvmOption(G1));
    }

    @ParameterizedTest
    @MethodSource("twoCollectors")
    void twoCollectorsAreRefused(StackBase<?> stack) {
        assertThat(stack.findings())
                .filteredOn(finding -> finding.id().equals("jvm-several-collectors"))
                .extracting(Finding::fix)
                .singleElement()
                .asString()
                .contains(".withoutJvmOption(\"" + Z + "\")");
    }

    private static String yaml(StackBase<?> stack) {
        return stack instanceof KafkaConnectStack
                ? Environment.only(KAFKA, stack).yaml()
                : stack.yaml();
    }

    /** Returns a variable's {@code -XX} flags. Its other options need the image's directories and memory. */
    private static List<String> flags(String yaml, String variable) {
        Matcher value = Pattern.compile("name: " + variable + "\\s+value: (.*)").matcher(yaml);
        assertThat(value.find()).as(variable).isTrue();
        return Pattern.compile("-XX:[^\\s\"']+")
                .matcher(value.group(1))
                .results()
                .map(flag -> flag.group())
                .toList();
    }
}
