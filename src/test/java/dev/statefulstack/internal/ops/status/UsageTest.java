package dev.statefulstack.internal.ops.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.stack.ServerBase;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class UsageTest {
    private static final String KERNEL = "anon 838860800\nshmem 0\nconnections 7000\n";

    static Stream<Arguments> answers() {
        return Stream.of(
                Arguments.of(
                        StatefulStack.kafka("db"),
                        KERNEL,
                        "memory 39% (800Mi of 2048Mi), connections 85% (7000 of 8192)!"),
                Arguments.of(StatefulStack.kafka("db"), "connections 0\n", "connections 0% (0 of 8192)"),
                Arguments.of(
                        StatefulStack.cassandra("db").config("native_transport_max_concurrent_connections", "-1"),
                        KERNEL.replace("anon", "rss"),
                        "memory 10% (800Mi of 8192Mi), connections 7000"),
                Arguments.of(
                        StatefulStack.rabbitmq("db"),
                        "total_memory_available_override_value = 1500MiB\nconnection_max = 14000\n" + KERNEL,
                        "memory 89% (800Mi of 900Mi)!, connections 50% (7000 of 14000)"),
                Arguments.of(
                        StatefulStack.zookeeper("db").memory("3Gi"),
                        "zk_approximate_data_size\t943718400\nzk_num_alive_connections\t5\n",
                        "data 88% (900Mi of 1024Mi)!, connections 5"),
                Arguments.of(
                        StatefulStack.elasticsearch("db"),
                        "{\"heap_max_in_bytes\":2147483648,\"pools\":{\"old\":{\"used_in_bytes\":1073741824}}}",
                        "heap 50% (1024Mi of 2048Mi)"),
                Arguments.of(
                        StatefulStack.valkey("db"),
                        "role:slave\nused_memory:1048576\nmaxmemory:1048576\nmaxmemory_policy:volatile-lru",
                        "memory 100% (1Mi of 1Mi)!"),
                Arguments.of(
                        StatefulStack.valkey("db"),
                        "role:slave\nused_memory:1048576\nmaxmemory:1048576\nmaxmemory_policy:allkeys-lru",
                        "memory 100% (1Mi of 1Mi)"));
    }

    /** An exclamation mark stands for a warning. */
    @ParameterizedTest
    @MethodSource("answers")
    void anAnswerIsComparedWithTheLimitsOfTheStack(ServerBase<?> stack, String answer, String expected) {
        Workload set = Snapshot.ofText("db.yaml", stack.secure().yaml()).documents().stream()
                .filter(each -> each.kind().equals("StatefulSet"))
                .map(Workload::new)
                .findFirst()
                .orElseThrow();

        assertThat(Systems.operations().stream()
                        .flatMap(system -> system.usageOf(set).stream())
                        .filter(usage -> usage.check().isAnsweredBy(answer))
                        .flatMap(usage -> usage.read(answer).stream())
                        .map(usage -> usage.text() + (usage.isNearLimit() ? "!" : ""))
                        .collect(Collectors.joining(", ")))
                .isEqualTo(expected);
    }
}
