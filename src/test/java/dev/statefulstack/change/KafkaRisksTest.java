package dev.statefulstack.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.kafka.KafkaStack;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes of Kafka that old and new nodes cannot make together. */
class KafkaRisksTest {
    private static final KafkaStack COMBINED =
            StatefulStack.kafka("events").namespace("shop").replicas(3).secure();

    private static Change plan(String old, String now) {
        return Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now));
    }

    private static String brokers(int replicas, String listeners, String between) {
        return """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: bus, namespace: shop}
            spec:
              replicas: %d
              selector: {matchLabels: {app: bus}}
              template:
                metadata: {labels: {app: bus}}
                spec:
                  containers:
                  - name: server
                    image: apache/kafka:4.4.0
                    env:
                    - {name: KAFKA_PROCESS_ROLES, value: broker}
                    - {name: KAFKA_LISTENERS, value: "%s"}
                    - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: "%s"}
            """.formatted(
                        replicas,
                        Arrays.stream(listeners.split(" ", -1))
                                .map(name -> name + "://:909" + name.length())
                                .collect(Collectors.joining(",")),
                        between);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 | A         | A  | BB   | BB | three changes, .*: add .* BB .*; set .* to BB; remove the listener A
            3 | PLAINTEXT | '' | BB   | BB | three changes, .*; remove the listener PLAINTEXT
            3 | A         | A  | A BB | BB | two changes, .*: add .* BB .*; set .* to BB
            3 | A BB      | A  | BB   | BB | two changes, .*: set .* to BB; remove the listener A
            3 | A         | A  | A BB | A  | ''
            3 | A BB      | A  | A BB | BB | ''
            3 | A BB      | BB | BB   | bb | ''
            1 | A         | A  | BB   | BB | ''
            """)
    void theInterBrokerListenerChangesInThreeRollouts(
            int replicas, String old, String was, String now, String is, String fix) {
        Change change = plan(brokers(replicas, old, was), brokers(replicas, now, is));

        assertThat(change.of(Effect.FAILING).stream()
                        .map(verdict -> verdict.remedy().fix())
                        .collect(Collectors.joining()))
                .matches(fix.isEmpty() ? "" : "make " + fix);
    }

    @ParameterizedTest
    @CsvSource({
        "true, false, remove .dedicatedControllers",
        "true, true, remove .dedicatedControllers",
        "false, false, keep .dedicatedControllers(3)"
    })
    void otherControllersAreOneFindingWithTheMigration(boolean splits, boolean hasIdInSecret, String keep) {
        KafkaStack combined = hasIdInSecret ? COMBINED.clusterIdFrom("kraft", "id") : COMBINED;
        List<String> both =
                List.of(combined.yaml(), combined.dedicatedControllers(3).yaml());

        Change change = plan(both.get(splits ? 0 : 1), both.get(splits ? 1 : 0));

        assertThat(change.verdicts())
                .filteredOn(Verdict::isFinding)
                .extracting(Verdict::id)
                .containsExactly("kafka-voters-changed");
        assertThat(change.steps())
                .singleElement()
                .extracting(Step::title)
                .asString()
                .contains(keep, ".mirrors(", "Cut over", "\", newKafka) keeps the names");
    }

    @Test
    void anAllowedReplacementHidesNothing() {
        String split = COMBINED.dedicatedControllers(3)
                .allow("kafka-voters-changed", "the cluster is empty")
                .yaml();

        assertThat(plan(COMBINED.yaml(), split).of(Effect.FAILING))
                .extracting(Verdict::id)
                .contains("service-selector-misses-pods");
    }
}
