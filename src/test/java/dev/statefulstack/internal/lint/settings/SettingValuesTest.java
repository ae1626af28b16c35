package dev.statefulstack.internal.lint.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.stack.AnyStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values of {@code .config} are checked against the types of the servers' settings. */
class SettingValuesTest {
    private static final String RULE = "setting-value-invalid";

    private static AnyStack stack(String system, String key, String value) {
        return switch (system) {
            case "kafka" -> StatefulStack.kafka("a").namespace("prod").config(key, value);
            case "cassandra" -> StatefulStack.cassandra("a").namespace("prod").config(key, value);
            case "elasticsearch" ->
                StatefulStack.elasticsearch("a").namespace("prod").insecure().config(key, value);
            case "postgresql" -> StatefulStack.postgresql("a").namespace("prod").config(key, value);
            case "rabbitmq" -> StatefulStack.rabbitmq("a").namespace("prod").config(key, value);
            case "redis" -> StatefulStack.redis("a").namespace("prod").config(key, value);
            default -> StatefulStack.valkey("a").namespace("prod").config(key, value);
        };
    }

    private static List<Finding> invalid(List<Finding> findings) {
        return findings.stream().filter(finding -> finding.id().equals(RULE)).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kafka         | log.retention.hours               | 7d          | 168
            kafka         | log.retention.ms                  | 2 hours     | 7200000
            kafka         | message.max.bytes                 | 10MB        | 10485760
            kafka         | message.max.bytes                 | 1_000_000   | 1000000
            kafka         | auto.create.topics.enable         | no          | false
            kafka         | compression.type                  | ZSTD        | zstd
            cassandra     | read_request_timeout              | 5sec        | 5s
            cassandra     | key_cache_size                    | 512MB       | 512MiB
            cassandra     | compaction_throughput             | 64MB/s      | 64MiB/s
            cassandra     | read_request_timeout_in_ms        | 5s          | 5000
            cassandra     | disk_failure_policy               | STOP        | stop
            elasticsearch | http.max_content_length           | 200Mi       | 200mb
            elasticsearch | search.default_search_timeout     | 1.5s        | 1500ms
            elasticsearch | search.default_search_timeout     | 5min        | 5m
            elasticsearch | action.destructive_requires_name  | yes         | true
            postgresql    | shared_buffers                    | 512M        | 512MB
            postgresql    | shared_buffers                    | 512mb       | 512MB
            postgresql    | work_mem                          | 64KB        | 64kB
            postgresql    | max_wal_size                      | 1G          | 1GB
            postgresql    | statement_timeout                 | 5m          | 5min
            postgresql    | statement_timeout                 | 1w          | 7d
            postgresql    | jit                               | disabled    | false
            postgresql    | log_statement                     | alll        | all
            postgresql    | random_page_cost                  | 1.1;        | 1.1
            rabbitmq      | collect_statistics_interval       | 10,000      | 10000
            rabbitmq      | log.console                       | yes         | true
            rabbitmq      | log.console.level                 | INFO        | info
            rabbitmq      | disk_free_limit.absolute          | 2 GB        | 2GiB
            redis         | maxmemory                         | 512Mi       | 512mb
            redis         | maxmemory                         | 512 mb      | 512mb
            valkey        | maxmemory                         | 1.5gb       | 1536mb
            valkey        | appendonly                        | true        | yes
            valkey        | maxmemory-policy                  | allkeys_lru | allkeys-lru
            """)
    void theFindingHasTheSpellingThatWorks(String system, String key, String value, String right) {
        assertThat(invalid(stack(system, key, value).findings()))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.fix()).isEqualTo("write \"" + right + "\"");
                    // Patroni drops the parameter, and the server runs.
                    assertThat(finding.severity())
                            .isEqualTo(system.equals("postgresql") ? Severity.WARNING : Severity.ERROR);
                });
        assertThat(invalid(stack(system, key, right).findings())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kafka         | num.partitions             | 0                  | 1 to 2147483647
            kafka         | log.segment.bytes          | 4294967296         | to 2147483647
            kafka         | log.cleanup.policy         | compact,remove     | a list of compact or delete
            cassandra     | read_request_timeout       | 5000               | with a unit (ms, s, m, h, d)
            elasticsearch | search.max_buckets         | many               | an integer
            postgresql    | work_mem                   | 1kB                | 64 to 2147483647 (in units of kB)
            postgresql    | work_mem                   | 5s                 | a size
            postgresql    | work_mem                   | ``                 | a size
            rabbitmq      | heartbeat                  | 30s                | an integer
            redis         | maxmemory                  | 75%                | a size
            redis         | maxmemory                  | 1gb # half         | remove the comment
            valkey        | timeout                    | ``                 | an integer
            valkey        | dbfilename                 | my dump.rdb        | one argument, not 2
            valkey        | dbfilename                 | "dump.rdb          | unbalanced
            valkey        | save                       | 900                | pairs
            valkey        | save                       | off                | pairs
            valkey        | rename-command             | FLUSHALL           | two arguments
            valkey        | client-output-buffer-limit | replica 256mb 64mb | two sizes and seconds
            valkey        | client-output-buffer-limit | pubsub 1Gi 1Gi 60  | sizes with a unit
            """)
    void theFindingSaysWhatTheSettingTakes(String system, String key, String value, String words) {
        assertThat(invalid(stack(system, key, value).findings()))
                .singleElement()
                .asString()
                .contains(words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kafka         | log.retention.hours                         | -1
            kafka         | log.retention.hours                         | ${env:HOURS}
            kafka         | auto.create.topics.enable                   | FALSE
            kafka         | log.cleanup.policy                          | compact, delete
            kafka         | plugin.of.mine.ms                           | 7d
            cassandra     | cdc_enabled                                 | yes
            elasticsearch | indices.memory.index_buffer_size            | 20%
            elasticsearch | cluster.routing.allocation.disk.watermark.low | 0.8
            elasticsearch | http.max_content_length                     | '200MB'
            elasticsearch | search.default_search_timeout               | -1
            postgresql    | work_mem                                    | 1.5 GB
            postgresql    | statement_timeout                           | 0
            postgresql    | log_file_mode                               | 0640
            postgresql    | default_transaction_isolation               | Repeatable Read
            postgresql    | auto_explain.log_min_duration               | 5m
            rabbitmq      | heartbeat                                   | 30
            rabbitmq      | log.console.level                           | 'info'
            rabbitmq      | vm_memory_high_watermark.absolute           | 2Gi
            redis         | maxmemory                                   | "512MB"
            redis         | maxmemory                                   | 1G
            valkey        | maxmemory-clients                           | 10%
            valkey        | save                                        | ""
            valkey        | save                                        | ``
            valkey        | save                                        | 3600 1 300 100
            valkey        | rename-command                              | FLUSHALL ""
            valkey        | notify-keyspace-events                      | Ex
            valkey        | shutdown-on-sigterm                         | nosave now
            """)
    void whatTheServerAcceptsHasNoFinding(String system, String key, String value) {
        assertThat(invalid(stack(system, key, value).findings())).isEmpty();
    }

    @Test
    void anUnlistedVersionMayHaveMoreWordsButNoOtherNotation() {
        var newer = StatefulStack.redis("a").namespace("prod").image("redis:8.6.0");
        assertThat(invalid(newer.config("maxmemory-policy", "allkeys-lrm").findings()))
                .isEmpty();
        assertThat(invalid(newer.config("maxmemory", "512Mi").findings()))
                .extracting(Finding::severity)
                .containsExactly(Severity.WARNING);
    }

    @Test
    void theFindingCanBeAllowed() {
        assertThat(StatefulStack.valkey("a")
                        .namespace("prod")
                        .config("maxmemory", "512Mi")
                        .allow(RULE, "our build reads it")
                        .findings())
                .noneMatch(finding -> finding.severity() != Severity.INFO);
    }

    @ParameterizedTest
    @CsvSource({"kafka, log.retention.hours, 4711, 7d", "elasticsearch, search.max_buckets, 4711, many"})
    void lintWarnsAboutAnyManifest(String system, String key, String right, String wrong) {
        String yaml = stack(system, key, right).yaml().replace('"' + right + '"', wrong);
        assertThat(invalid(StatefulStack.lint().text("a.yaml", yaml).run().findings()))
                .isNotEmpty()
                .allMatch(finding -> finding.severity() == Severity.WARNING);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kafka",
                "cassandra",
                "elasticsearch",
                "postgresql",
                "rabbitmq",
                "redis",
                "valkey",
                "etcd",
                "zookeeper"
            })
    void everyTypeHandlesAnyValue(String system) throws IOException {
        List<String> parts =
                List.of("0", "1", "512", "9".repeat(25), "-", ".", " ", "e", "m", "Mi", "B", "s", "d", "%");
        Random random = new Random(52);
        for (String line : Files.readAllLines(Path.of("src/main/texts/settings/types", system + ".txt"))) {
            String[] fields = line.split("\t", -1);
            for (int i = 1; i < fields.length; i += 2) {
                for (int n = 0; n < 10 && !fields[i].matches("any|string"); n++) {
                    ValueType type = new ValueType(fields[i]);
                    StringBuilder value = new StringBuilder();
                    random.ints(1 + n % 3, 0, parts.size()).forEach(part -> value.append(parts.get(part)));
                    String respelled = type.respell(fields[0], value.toString());
                    assertThat(respelled.isEmpty() || type.accepts(respelled)).isTrue();
                    assertThat(type.describe(value.toString())).isNotBlank();
                }
            }
        }
    }
}
