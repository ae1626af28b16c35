package dev.statefulstack.internal.systems.kafka.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BitnamiCheckTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /bitnami/kafka        | KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR             | 3          | ''
            /bitnami/kafka        | KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR             | 1          | kafka-min-isr-over-replicas kafka-variable-overridden
            /bitnami/kafka        | KAFKA_MIN_INSYNC_REPLICAS                          | 5          | ''
            /bitnami/kafka        | KAFKA_CFG_TRANSACTION_STATE_LOG_REPLICATION_FACTOR | 1          | ''
            /bitnami/kafka        | KAFKA_LISTENER_SECURITY_PROTOCOL_MAP               | QUORUM:SSL | kafka-listener-unmapped kafka-variable-overridden
            /bitnami/kafka/config | KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR             | 1          | ''
            """)
    void theVariableThatTakesEffectIsChecked(String mount, String variable, String value, String expected) {
        String found =
                StatefulStack.lint().text("bus.yaml", """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: bus, namespace: shop}
            spec:
              serviceName: bus
              replicas: 3
              selector: {matchLabels: {app: bus}}
              template:
                metadata: {labels: {app: bus}}
                spec:
                  containers:
                  - name: server
                    image: bitnamilegacy/kafka:4.0.0
                    volumeMounts: [{name: data, mountPath: %s}]
                    env:
                    - {name: KAFKA_CFG_PROCESS_ROLES, value: "broker,controller"}
                    - {name: KAFKA_CFG_CONTROLLER_LISTENER_NAMES, value: QUORUM}
                    - {name: KAFKA_CFG_LISTENERS, value: "PEERS://:9092,QUORUM://:9093"}
                    - {name: KAFKA_CFG_ADVERTISED_LISTENERS, value: "PEERS://:9092,QUORUM://:9093"}
                    - {name: KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP, value: "PEERS:PLAINTEXT,QUORUM:PLAINTEXT"}
                    - {name: KAFKA_CFG_DEFAULT_REPLICATION_FACTOR, value: "3"}
                    - {name: KAFKA_CFG_MIN_INSYNC_REPLICAS, value: "2"}
                    - {name: KAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "3"}
                    - {name: %s, value: "%s"}
            """.formatted(mount, variable, value)).run().findings().stream()
                        .map(finding -> finding.id())
                        .filter(id -> id.startsWith("kafka-"))
                        .sorted()
                        .collect(Collectors.joining(" "));

        assertThat(found).contains("kafka-settings-unchecked");
        assertThat(found.replaceFirst("kafka-settings-unchecked ?", "")).isEqualTo(expected);
    }
}
