package dev.statefulstack.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Brokers that others made reachable from outside, whatever they call listeners, ports and Services. */
class KafkaOutsideTest {
    private static final String SERVICE = """
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: way-%1$d, namespace: data}
            spec:
              type: %2$s
              selector: {app: kafka, statefulset.kubernetes.io/pod-name: kafka-%1$d}
              ports: [{name: anything, %3$s}]
            """;

    private static List<Finding> findings(String advertised, String services) {
        return StatefulStack.lint().text("kafka.yaml", """
                        apiVersion: apps/v1
                        kind: StatefulSet
                        metadata: {name: kafka, namespace: data}
                        spec:
                          serviceName: kafka-hs
                          replicas: 2
                          podManagementPolicy: Parallel
                          selector: {matchLabels: {app: kafka}}
                          template:
                            metadata: {labels: {app: kafka}}
                            spec:
                              containers:
                              - name: kafka
                                image: apache/kafka:4.1.0
                                ports: [{name: client, containerPort: 9092}, {name: world, containerPort: 9094}]
                                env:
                                - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
                                - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
                                - {name: HOST_IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
                                - {name: KAFKA_NODE_ID, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
                                - {name: KAFKA_PROCESS_ROLES, value: broker}
                                - {name: KAFKA_LISTENERS, value: "CLIENT://:9092,PUBLIC://:9094"}
                                - {name: KAFKA_ADVERTISED_LISTENERS, value: "CLIENT://$(POD_NAME).kafka-hs.data.svc:9092,PUBLIC://%s"}
                        """.formatted(advertised) + services).run().findings().stream()
                .filter(finding -> finding.id().equals("kafka-external-not-served"))
                .toList();
    }

    private static String services(String type, String port) {
        return SERVICE.formatted(0, type, port.replace("#", "0")) + SERVICE.formatted(1, type, port.replace("#", "1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            $(POD_NAME).example.com:9094              | LoadBalancer | port: 9094
            $(POD_NAME).example.com:443               | LoadBalancer | port: 443, targetPort: 9094
            $(POD_NAME).example.com:443               | LoadBalancer | port: 443, targetPort: world
            kafka.example.com:3109$(KAFKA_NODE_ID)    | NodePort     | port: 9094, nodePort: 3109#
            $(HOST_IP):3109$(KAFKA_NODE_ID)           | NodePort     | port: 1, targetPort: world, nodePort: 3109#
            $(POD_NAME).kafka-hs:9094                 | LoadBalancer | port: 443, targetPort: 9094
            $(POD_NAME).kafka-hs.data:9094            | LoadBalancer | port: 443, targetPort: 9094
            $(POD_IP):9094                            | LoadBalancer | port: 443, targetPort: 9094
            """)
    void aRightSetupIsNoFinding(String advertised, String type, String port) {
        assertThat(findings(advertised, services(type, port))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            $(POD_NAME).example.com:31090          | LoadBalancer | port: 9094                        | 31090, and its Service exposes 9094
            $(POD_NAME).example.com:9094           | LoadBalancer | port: 443, targetPort: world      | 9094, and its Service exposes 443
            kafka.example.com:3109$(KAFKA_NODE_ID) | NodePort     | port: 9094, nodePort: 3119#       | 31090, and its Service exposes 31190
            $(HOST_IP):9094                        | NodePort     | port: 9094, nodePort: 31090       | 9094, and its Service exposes 31090
            """)
    void aPortThatNoServiceExposesIsAnError(String advertised, String type, String port, String what) {
        assertThat(findings(advertised, services(type, port))).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).hasToString("error");
            assertThat(finding.what()).startsWith("kafka-0 advertises the port " + what);
        });
    }

    /** A proxy that leads to the brokers may stand in other manifests. */
    @Test
    void withoutAnyExternalServiceTheFindingIsAWarning() {
        assertThat(findings("$(POD_NAME).example.com:9094", services("ClusterIP", "port: 9094")))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.severity()).hasToString("warning");
                    assertThat(finding.what())
                            .contains("kafka-1 advertises the port 9094, and no Service exposes a port");
                });
    }

    /** One for the first broker only: the others were forgotten. */
    @Test
    void aBrokerWithoutAServiceIsFoundBesideOneThatHasIt() {
        assertThat(findings("$(POD_NAME).example.com:9094", SERVICE.formatted(0, "LoadBalancer", "port: 9094")))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.severity()).hasToString("error");
                    assertThat(finding.what()).startsWith("kafka-1 advertises the port 9094");
                });
    }
}
