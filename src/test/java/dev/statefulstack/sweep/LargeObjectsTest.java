package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.kafka.KafkaStack;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Objects that are too large for client-side apply. {@code ApplyClusterTest} has the same changes for a real API server. */
class LargeObjectsTest {
    private final SimulatedCluster cluster = Procedure.apply("", "", "").start();

    private String apply(String yaml) {
        Procedure.Outcome outcome = Procedure.apply("", "", yaml).run(cluster, cluster);
        assertThat(outcome.isSuccess()).as(outcome.output()).isTrue();
        return outcome.output();
    }

    private static String configMap(int characters, String... keys) {
        return Stream.of(keys)
                .map(key -> key + ": " + "x".repeat(characters))
                .collect(Collectors.joining(
                        ", ",
                        "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: files, namespace: shop}, data: {",
                        "}}"));
    }

    @Test
    void keysAreRemovedWhileAnObjectGrowsAndShrinks() {
        for (String yaml : List.of(
                configMap(10, "a", "b"),
                configMap(200_000, "b", "c", "d"),
                configMap(200_000, "c", "d"),
                configMap(10, "d", "e"),
                configMap(10, "e"))) {
            assertThat(apply(yaml)).doesNotContain("nothing changes");
            assertThat(cluster.store.objects.get("configmap/files").get("data"))
                    .isEqualTo(Store.parse(yaml).getFirst().get("data"));
            assertThat(apply(yaml)).contains("nothing changes");
        }
    }

    @Test
    void aLargeSecretWithStringDataIsApplied() {
        apply(configMap(300_000, "a").replace("ConfigMap", "Secret").replace(" data:", " stringData:"));

        assertThat(Store.text(cluster.store.objects.get("secret/files"), "/data/a"))
                .startsWith("eHh4")
                .hasSize(400_000);
    }

    @Test
    @Tag("exhaustive")
    void aKafkaWithTheMostTopicsOfTheManualGetsAnother() {
        KafkaStack kafka = StatefulStack.kafka("kafka").namespace("shop");
        for (int i = 0; i < 10_000; i++) {
            String name = "orders.region-eu-central-" + (10_000 + i);
            kafka = kafka.topic(name, 1).topicConfig(name, "retention.ms", "86400000");
        }
        apply(kafka.yaml());

        assertThat(apply(kafka.topic("audit", 1).yaml())).contains("audit").doesNotContain("region-eu");
        assertThat(cluster.store.objects.keySet()).noneMatch(key -> key.contains("statefulstack-operation"));
    }
}
