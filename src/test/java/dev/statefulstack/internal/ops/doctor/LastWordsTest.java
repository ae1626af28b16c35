package dev.statefulstack.internal.ops.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.systems.catalog.Systems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The line that a person would choose. */
class LastWordsTest {
    @Test
    void anExceptionIsPreferredToItsStackTrace() {
        assertThat(ExitMessages.of("""
                [2026-12-21 10:00:00,000] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)
                java.lang.RuntimeException: Invalid cluster.id in: /data/meta.properties. Expected a, but read b
                	at org.apache.kafka.metadata.properties.MetaPropertiesEnsemble.verify(MetaPropertiesEnsemble.java:503)
                	at kafka.Kafka.main(Kafka.scala)
                """))
                .isEqualTo(
                        "java.lang.RuntimeException: Invalid cluster.id in: /data/meta.properties. Expected a, but read b");
        assertThat(ExitMessages.of("""
                org.apache.cassandra.exceptions.ConfigurationException: Invalid yaml
                	at org.apache.cassandra.config.YamlConfigurationLoader.loadConfig(YamlConfigurationLoader.java:140)
                Caused by: java.io.IOException: Permission denied
                	... 8 common frames omitted
                INFO  [StorageServiceShutdownHook] 2026-12-21 10:00:00,000 HintsService.java:220 - Paused hints dispatch
                """)).isEqualTo("Caused by: java.io.IOException: Permission denied");
    }

    /** Shortened from Kafka 4.4 with a missing class in {@code metric.reporters}. */
    @Test
    void theFirstFatalErrorIsTheCause() {
        assertThat(ExitMessages.of("""
                [2027-01-09 05:28:55,000] ERROR an error that the server survives
                [2027-01-09 05:28:56,156] ERROR [BrokerServer id=2] Fatal error during broker startup. Prepare to shutdown (kafka.server.BrokerServer)
                org.apache.kafka.common.KafkaException: Class com.example.Missing cannot be found
                \tat kafka.Kafka.main(Kafka.scala)
                Caused by: java.lang.ClassNotFoundException: com.example.Missing
                \t... 13 more
                [2027-01-09 05:28:56,160] INFO [BrokerServer id=2] shutting down (kafka.server.BrokerServer)
                [2027-01-09 05:28:56,187] ERROR Encountered fatal fault: Attempted to remove publisher MetadataVersionPublisher(id=2), which is not installed.
                """)).isEqualTo("Caused by: java.lang.ClassNotFoundException: com.example.Missing");
        assertThat(ExitMessages.of("FATAL:  the database system is starting up\nPANIC:  could not write\n"))
                .isEqualTo("PANIC:  could not write");
    }

    @Test
    void aCheckThatFailedSaysMoreThanThatThereWasOne() {
        assertThat(ExitMessages.of("""
                ERROR: [1] bootstrap checks failed
                [1]: max virtual memory areas vm.max_map_count [65530] is too low, increase to at least [262144]
                ERROR: Elasticsearch did not exit normally - check the logs at /usr/share/elasticsearch/logs/search.log
                [2026-12-21T10:00:00,000][INFO ][o.e.n.Node               ] [search-0] stopping ...

                ERROR: Elasticsearch died while starting up, with exit code 78
                """))
                .startsWith("[1]: max virtual memory areas vm.max_map_count [65530] is too low");
    }

    /** As etcd 3.6 ends with an empty disk. */
    @Test
    void aGoStackTraceIsSkipped() {
        String log = """
                panic: tocommit(1676) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?
                goroutine 149 [running]:
                go.uber.org/zap/zapcore.CheckWriteAction.OnWrite(0x0?, 0x0?, {0x0?, 0x0?, 0x29ca915dcf40?})
                	go.uber.org/zap@v1.27.0/zapcore/entry.go:196 +0x4e
                go.etcd.io/raft/v3.(*node).run(0x29ca91344420)
                	go.etcd.io/raft/v3@v3.6.0/node.go:399 +0x953
                created by go.etcd.io/raft/v3.RestartNode in goroutine 1
                	go.etcd.io/raft/v3@v3.6.0/node.go:287 +0xe5
                """;
        assertThat(ExitMessages.of(log)).startsWith("panic: tocommit(1676) is out of range");
        assertThat(ExitMessages.known(log, endings().toList())).isNotNull();
    }

    @Test
    void jsonIsRead() {
        String end =
                "\"caller\":\"etcdmain/etcd.go:204\",\"msg\":\"discovery failed\",\"error\":\"member \\\"a\\\" is known\","
                        + "\"stacktrace\":\"main.main\\n\\tmain.go:31\"}";
        assertThat(ExitMessages.of("{\"level\":\"info\",\"msg\":\"starting\"}\n{\"level\":\"fatal\"," + end))
                .isEqualTo("discovery failed: member \"a\" is known");
        assertThat(ExitMessages.of(end)).isEqualTo("discovery failed: member \"a\" is known");
    }

    @Test
    void coloursAreLeftOutAndAnythingIsBetterThanNothing() {
        assertThat(ExitMessages.of("\u001B[31mFATAL\u001B[0m no space left\n")).isEqualTo("FATAL no space left");
        assertThat(ExitMessages.of("INFO started\nINFO stopped\n\n")).isEqualTo("INFO stopped");
        assertThat(ExitMessages.of("ERROR log level INFO is unknown")).isEqualTo("ERROR log level INFO is unknown");
        assertThat(ExitMessages.of("")).isEmpty();
    }

    static Stream<FatalMessage> endings() {
        return Stream.concat(
                Systems.operations().stream().flatMap(system -> system.fatalMessages().stream()),
                Stream.concat(CommonFatalMessages.ALWAYS_FATAL.stream(), CommonFatalMessages.FATAL_IF_LAST.stream()));
    }

    /** Each has the end of a log as its server writes it, of which Kubernetes keeps 2048 bytes. */
    @ParameterizedTest
    @MethodSource("endings")
    void knownFatalMessagesAreFoundInRealLogs(FatalMessage ending) throws IOException {
        String logs = Files.readString(Path.of("src/test/resources/doctor/last-words.txt"));
        String title = "=== " + ending.regex() + "\n";
        assertThat(logs).contains(title);
        String log = logs.substring(logs.indexOf(title) + title.length()).split("\n=== ", 2)[0];
        List<FatalMessage> systems = Systems.operations().stream()
                .flatMap(each -> each.fatalMessages().stream())
                .toList();

        ExitMessages.Known known = ExitMessages.known(log.substring(Math.max(0, log.length() - 2048)), systems);

        assertThat(known).isNotNull();
        assertThat(known.message()).isEqualTo(ending);
        assertThat(known.line())
                .containsPattern("(?i)" + ending.regex())
                .hasSizeLessThan(410)
                .doesNotContain("\\n");
    }
}
