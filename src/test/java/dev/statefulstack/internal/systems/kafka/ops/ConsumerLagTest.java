package dev.statefulstack.internal.systems.kafka.ops;

import static dev.statefulstack.BadInput.error;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.BadInput;
import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.ops.health.ConsumerCheck;
import dev.statefulstack.kafka.KafkaMetrics;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.plan.Prometheus;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ConsumerLagTest {
    private static final KafkaStack OPEN = StatefulStack.kafka("kafka").namespace("shop");

    static Stream<BadInput> mistakes() {
        return Stream.of(
                error(OPEN.tls("t").scram("users", "a").consumerLag(), "kafka-consumer-lag-without-login", ".secure()"),
                error(
                        OPEN.secure().clientCertificates().consumerLag(),
                        "kafka-consumer-lag-without-login",
                        ".certificateLogin"),
                error(
                        OPEN.secure().scram("users", "monitoring").consumerLag(),
                        "kafka-user-declared-twice",
                        "exporter"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsFoundAtItsLine(BadInput mistake) {
        mistake.isFoundAt("ConsumerLagTest\\.java:\\d+");
    }

    static Stream<KafkaStack> stacks() {
        return Stream.of(
                OPEN,
                OPEN.tls("t"),
                OPEN.secure(Phase.PREPARE),
                OPEN.secure().monitoring(Prometheus.operator()),
                OPEN.metrics(KafkaMetrics.agent("agent:1", "/agent.jar").serviceMonitor()));
    }

    @ParameterizedTest
    @MethodSource("stacks")
    void theExporterRestartsNoBrokerAndHasNoKeyOfOne(KafkaStack stack) {
        String yaml = stack.consumerLag().yaml();
        Change change = Changes.between(Snapshot.ofText("old", stack.yaml()), Snapshot.ofText("new", yaml));

        assertThat(change.has(List.of(Effect.ROLLS, Effect.AT_RISK, Effect.IGNORED, Effect.REJECTED)))
                .as(change.text())
                .isFalse();
        assertThat(stack.consumerLag().findings()).allMatch(finding -> finding.severity() == Severity.INFO);
        assertThat(yaml.split("(?m)^---$", -1))
                .filteredOn(object -> object.contains("kind: Deployment") && object.contains("LagServer"))
                .singleElement()
                .asString()
                .doesNotContain("kafka-members", "kafka-admin", "tls.key");
    }

    @Test
    void allTypesOfGroupsAreListed() {
        assertThat(ConsumerGroups.lags("""
                GROUP   TYPE    PROTOCOL
                jobs    Share   share
                counter Streams streams
                stopped Streams streams
                groups of the type Share
                GROUP TOPIC  PARTITION START-OFFSET LAG
                jobs  orders 0         4            6
                groups of the type Streams
                GROUP   TOPIC  PARTITION OFFSET-LAG
                counter orders 0         2
                counter orders 1         3
                """))
                .containsExactly(
                        new ConsumerCheck.Lag("counter", "orders", 5L, null),
                        new ConsumerCheck.Lag("jobs", "orders", 6L, null),
                        new ConsumerCheck.Lag("stopped", "-", null, null));
    }

    @Test
    void theLagOfAnOfflinePartitionIsUnknown() {
        assertThat(ConsumerGroups.lags("""
                Consumer group 'old mailer' has no active members.
                GROUP      TOPIC  PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST      CLIENT-ID
                billing    orders 0         5              12             7   c-1         /10.0.0.1 c
                billing    orders 1         1              3              2   c-1         /10.0.0.1 c
                billing    orders 2         -              3              -   c-1         /10.0.0.1 c
                old mailer mails  0         5              6              1   -           -         -
                old mailer mails  1         5              -              -   -           -         -
                """))
                .containsExactly(
                        new ConsumerCheck.Lag("billing", "orders", 9L, 1),
                        new ConsumerCheck.Lag("old mailer", "mails", null, 0));
    }
}
