package dev.statefulstack.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.plan.Reassignment;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Drains one of 100 brokers with 100,000 partitions. The tools are simulated, with the limits of the real ones. */
@Tag("extended")
class LargeReassignmentTest {
    private static final int BROKERS = 100;
    private static final int PER_TOPIC = 50;
    private static final int MAX_ARGUMENT = 128 * 1024;

    private final List<List<Integer>> replicas = new ArrayList<>();
    private final Map<Object, Object> notes = new HashMap<>();
    private long copies;

    @Test
    void onlyTheReplicasOfTheLeavingBrokerAreCopied() {
        // As Kafka places them: the leaders in turn, and the followers at a distance that changes with each round.
        for (int i = 0; i < 100_000; i++) {
            int distance = 1 + i / BROKERS % (BROKERS - 2);
            replicas.add(List.of(i % BROKERS, (i + distance) % BROKERS, (i + distance + 1) % BROKERS));
        }
        String yaml = StatefulStack.kafka("kafka")
                .namespace("shop")
                .replicas(3)
                .yaml()
                .replace("replicas: 3", "replicas: " + BROKERS);
        List<KafkaServer> sets = Snapshot.ofText("kafka.yaml", yaml).documents().stream()
                .filter(each -> each.kind().equals("StatefulSet"))
                .map(KafkaServer::nodeOf)
                .toList();

        Action drain = Reassignment.action(sets, List.of("kafka-99"), Map.of());
        ((ActionKind.SystemProcedure) drain.kind()).body().accept(console());

        assertThat(replicas.stream()
                        .filter(each -> each.contains(99) || Set.copyOf(each).size() != 3)
                        .count())
                .isZero();
        assertThat(copies).isEqualTo(3000);
        assertThat(notes.values()).containsOnly("");
    }

    private Console console() {
        return (Console) Proxy.newProxyInstance(
                Console.class.getClassLoader(),
                new Class<?>[] {Console.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "ask" -> answer((ActionKind.Exec) arguments[0]);
                    case "await" ->
                        assertThat(((Supplier<?>) arguments[0]).get()).isEqualTo("");
                    case "recall" -> notes.getOrDefault(arguments[0], "");
                    case "remember" -> notes.put(arguments[0], arguments[1]);
                    case "throttle" -> Console.DEFAULT_THROTTLE;
                    case "say" -> null;
                    default -> throw new AssertionError(Arrays.toString(arguments));
                });
    }

    private String answer(ActionKind.Exec exec) {
        assertThat(exec.program()).allMatch(word -> word.length() < MAX_ARGUMENT);
        return switch (exec.program().get(4)) {
            case "kafka-topics" -> lines(replicas.size(), this::describe);
            case "kafka-broker-api-versions" -> lines(BROKERS, id -> "(id: " + id + " rack: null) -> (");
            case "kafka-log-dirs" -> {
                String topics = exec.input().getFirst();
                assertThat(topics.length()).isLessThan(MAX_ARGUMENT);
                assertThat(topics.split(",", -1).length * PER_TOPIC)
                        .as("partitions that fit its heap")
                        .isLessThan(40_000);
                yield "";
            }
            case "kafka-reassign-partitions" -> {
                new ObjectMapper()
                        .readTree(exec.input().getFirst())
                        .path("partitions")
                        .forEach(this::move);
                yield "Clearing broker-level throttles";
            }
            default -> "";
        };
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n"));
    }

    private String describe(int index) {
        String topic = "Topic: " + index / PER_TOPIC;
        String ids = replicas.get(index).stream().map(String::valueOf).collect(Collectors.joining(","));
        return (index % PER_TOPIC == 0 ? topic + "\tPartitionCount: " + PER_TOPIC + "\n" : "") + topic + "\tPartition: "
                + index % PER_TOPIC + "\tLeader: " + replicas.get(index).getFirst() + "\tReplicas: " + ids + "\tIsr: "
                + ids;
    }

    private void move(JsonNode move) {
        int index = Integer.parseInt(move.path("topic").asString()) * PER_TOPIC
                + move.path("partition").asInt();
        List<Integer> next =
                move.path("replicas").valueStream().map(JsonNode::asInt).toList();
        List<Integer> former = replicas.set(index, next);
        copies += next.stream().filter(id -> !former.contains(id)).count();
    }
}
