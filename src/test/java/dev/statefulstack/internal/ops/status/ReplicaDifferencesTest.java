package dev.statefulstack.internal.ops.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.sweep.SimulatedCluster;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code status} with manifests compares their replicas with the cluster's. */
class ReplicaDifferencesTest {
    private static final KafkaStack KAFKA =
            StatefulStack.kafka("kafka").namespace("shop").dedicatedControllers(3);
    private static final List<String> WORKLOADS = Stream.of(Environment.only(
                            KAFKA,
                            StatefulStack.kafkaConnect("connect")
                                    .namespace("shop")
                                    .uses(KAFKA),
                            StatefulStack.postgresql("db").namespace("shop").pooler(),
                            StatefulStack.deployment("orders").namespace("shop").image("orders:1.0.0"))
                    .secure()
                    .yaml()
                    .split("(?m)^---\n", -1))
            .filter(document -> document.contains("apiVersion: apps/v1\n"))
            .toList();

    private static LiveStack stack(String workload, String replicas) {
        String named = "\n  name: " + workload + "\n";
        String yaml = WORKLOADS.stream()
                .filter(each -> !each.contains(named) || !replicas.equals("absent"))
                .map(each -> each.contains(named)
                        ? each.replaceFirst(
                                "\n  replicas: \\d+", replicas.equals("unset") ? "" : "\n  replicas: " + replicas)
                        : each)
                .collect(Collectors.joining("---\n"));
        return LiveStacks.named(
                workload.replaceFirst("-.*", ""),
                LiveStacks.in(Snapshot.ofText("shop.yaml", yaml).documents(), Systems.stackOps()),
                "shop");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            db               | 3      | 3      | ''
            db               | 0      | 0      | ''
            db               | 3      | 0      | problem: statefulset/db has 0 replicas, but the manifests declare 3
            db               | 3      | 1      | problem: statefulset/db has 1 replica, but the manifests declare 3
            db               | 0      | 3      | problem: statefulset/db has 3 replicas, but the manifests declare 0
            db-pooler        | 2      | 0      | problem: deployment/db-pooler has 0 replicas, but the manifests declare 2
            db-pooler        | absent | 2      | warning: deployment/db-pooler is in the cluster, but not in the manifests
            kafka-controller | 3      | 0      | problem: statefulset/kafka-controller has 0 replicas, but the manifests declare 3
            kafka-controller | 3      | absent | problem: statefulset/kafka-controller is in the manifests, but not in the cluster
            connect          | 2      | 0      | problem: statefulset/connect has 0 replicas, but the manifests declare 2
            orders           | 2      | 0      | problem: deployment/orders has 0 replicas, but the manifests declare 2
            orders           | 2      | 5      | warning: deployment/orders has 5 replicas, but the manifests declare 2
            orders           | unset  | 5      | ''
            """)
    void everyWorkloadIsCompared(String workload, String declared, String live, String expected) {
        ReplicaDifferences scale = ReplicaDifferences.of(stack(workload, live), stack(workload, declared));

        assertThat(Stream.concat(
                                scale.problems().stream().map(line -> "problem: " + line),
                                scale.warnings().stream().map(line -> "warning: " + line))
                        .map(line -> line.replaceFirst("; fix: .*", ""))
                        .collect(Collectors.joining("\n")))
                .isEqualTo(expected);
    }

    @Test
    void aStoppedStackIsWellOnlyIfItsManifestsStopIt() {
        SimulatedCluster shop = Shop.running(KAFKA.stopped().yaml());
        LiveStack stopped = Shop.stack(shop, "kafka");
        Status status = Shop.status(shop, Shop.NOW);
        Status compared = status.comparedWith(Map.of(stopped.id(), stack("kafka-broker", "3")));

        assertThat(status.comparedWith(Map.of(stopped.id(), stopped)).isWell()).isTrue();
        assertThat(compared.isWell()).isFalse();
        assertThat(compared.json("")).contains("\"state\": \"unhealthy\"", "statefulset/kafka-broker has 0 replicas");
        assertThat(compared.text(false, ""))
                .contains("kafka: statefulset/kafka-broker has 0 replicas")
                .doesNotContain("doctor");
    }
}
