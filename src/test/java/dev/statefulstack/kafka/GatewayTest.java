package dev.statefulstack.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Brokers behind a Gateway, with generated and with hand-written routes. */
class GatewayTest {
    private static final String HOSTS = "broker-{id}.kafka.example.com";
    private static final ExternalAccess EDGE = ExternalAccess.gateway(HOSTS, "gateways", "edge");
    private static final KafkaStack OPEN =
            StatefulStack.kafka("events").namespace("shop").replicas(3);
    private static final KafkaStack KAFKA = OPEN.secure().external(EDGE);

    @Test
    void brokersAdvertiseTheGatewaysPortAndListenOnTheirOwn() {
        assertThat(KAFKA.externalBootstrapServers()).isEqualTo("broker-bootstrap.kafka.example.com:443");
        assertThat(KAFKA.certificateNames()).contains("*.kafka.example.com");
        assertThat(KAFKA.yaml())
                .contains(".kafka.example.com:443", "EXTERNAL://:9094")
                .doesNotContain("LoadBalancer", "externalTrafficPolicy");
        assertThat(Snapshot.ofText("", KAFKA.moreBrokers(1).yaml()).documents())
                .filteredOn(each -> each.kind().equals("TLSRoute"))
                .extracting(Document::name)
                .containsExactly(
                        "events-external-bootstrap",
                        "events-external-0",
                        "events-external-1",
                        "events-external-2",
                        "events-external-100");
    }

    @Test
    void whatNoGatewayCanRouteIsAnError() {
        for (KafkaStack wrong : List.of(
                OPEN.external(EDGE),
                KAFKA.external(EDGE.keepClientAddress()),
                KAFKA.external(ExternalAccess.gateway(HOSTS, "gateways/edge", null)))) {
            assertThatThrownBy(wrong::yaml).hasMessageContaining("kafka-external-gateway-unusable");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "port: 443, sectionName: kafka, true",
        "kind: TLSRoute, kind: TCPRoute, true",
        "- broker-1.kafka.example.com, - \"*.example.com\", true",
        "- broker-1.kafka.example.com, - other.example.com, false",
        "port: 443, port: 8443, false",
        "kind: TLSRoute, kind: HTTPRoute, false"
    })
    void lintFollowsTheRoutes(String generated, String written, boolean isServed) {
        assertThat(KAFKA.yaml()).contains(generated);
        String report = StatefulStack.lint()
                .text("kafka.yaml", KAFKA.yaml().replace(generated, written))
                .run()
                .text(false);

        assertThat(report.contains("kafka-external-not-served")).isEqualTo(!isServed);
    }
}
