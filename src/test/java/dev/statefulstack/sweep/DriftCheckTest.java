package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.kafka.KafkaStack;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DriftCheckTest {
    private static final KafkaStack KAFKA =
            StatefulStack.kafka("kafka").namespace("shop").topic("orders", 2, 3);

    private static void report(SimulatedCluster cluster, String message) {
        cluster.store
                .objects
                .get("cronjob/kafka-resync")
                .withObject("/spec/jobTemplate/spec/template")
                .put(JobPods.REPORT, message);
    }

    @ParameterizedTest
    @CsvSource({"error, false", "warning, true"})
    void anApplyWithoutChangesShowsADifferenceUntilItIsGone(String severity, boolean succeeds) {
        Procedure apply = Procedure.apply("", KAFKA.yaml(), KAFKA.yaml());
        SimulatedCluster cluster = apply.start();
        assertThat(apply.run(cluster, cluster).output()).doesNotContain("comparing");

        report(cluster, severity + ": another factor; fix: reassign");
        cluster.call("shop", "", "create", "job", "hourly", "--from=cronjob/kafka-resync");
        cluster.sleep(Waiter.POLL);
        cluster.sleep(Waiter.POLL);
        Procedure.Outcome drifted = apply.run(cluster, cluster);
        assertThat(drifted.output()).contains(severity + ": shop/kafka: another factor");
        assertThat(drifted.isSuccess()).isEqualTo(succeeds);

        report(cluster, "");
        Procedure.Outcome fixed = apply.run(cluster, cluster);
        assertThat(fixed.output()).contains("comparing shop/kafka").doesNotContain("another factor");
        assertThat(fixed.isSuccess()).isTrue();
    }
}
