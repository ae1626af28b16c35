package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.kafka.KafkaStack;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Captures, mirrors and other connectors on secure stacks. */
@Tag("extended")
class KafkaConnectNodesTest {
    static final KafkaStack KAFKA = broker("kafka");
    static final KafkaConnectStack CONNECT = StatefulStack.kafkaConnect("connect")
            .namespace("production")
            .cpu("100m")
            .memory("1Gi")
            .config("offset.storage.partitions", "1")
            .config("status.storage.partitions", "1")
            .uses(KAFKA);

    static KafkaStack broker(String name) {
        return Refusals.withTestClients(StatefulStack.kafka(name)
                .namespace("production")
                .replicas(1)
                .cpu("100m")
                .memory("1Gi")
                .secure()
                .config("offsets.topic.num.partitions", "1")
                .config("transaction.state.log.num.partitions", "1"));
    }

    /** Types the page's commands. */
    static String runbook(Scenario scenario, String words) {
        return scenario.type(Pages.block("connect", words).replace("-n shop", "-n production"));
    }

    static String api(Scenario scenario, String request) {
        return scenario.kubectl("exec connect-0 -c worker -- bash /etc/kafka-connect/api.sh " + request);
    }

    /** The image must have bash. */
    static String metrics(Scenario scenario, String pod, int port) {
        return scenario.kubectl("exec " + pod + " -- bash -c 'exec 3<>/dev/tcp/127.0.0.1/" + port
                + "; printf \"GET /metrics HTTP/1.0\\r\\n\\r\\n\" >&3; cat <&3'");
    }

    static void assertRefused(Scenario scenario, String yaml, String... words) {
        var refused = scenario.run("statefulstack apply --yes --prune " + scenario.file("refused.yaml", yaml)
                + " 2>&1 | tee -a apply.log");
        assertThat(refused.out()).contains(words);
        assertThat(refused.exitCode()).isOne();
    }

    /** A run takes long, so later parts continue after a failure, which is printed at once. */
    private static Executable part(Scenario scenario, Executable part) {
        return () -> {
            try {
                part.execute();
            } catch (AssertionError e) {
                scenario.say("failed: " + e.getMessage());
                throw e;
            }
        };
    }

    /** Returns a part that no later one depends on. It runs if one of its stages is selected. */
    private static Executable optional(Scenario scenario, Executable part, String... stages) {
        return Stream.of(stages).anyMatch(RunRecord::selects) ? part(scenario, part) : () -> {};
    }

    @Test
    void everyCommittedRowReachesItsTopic() throws IOException {
        try (Scenario scenario = new Scenario("kafka", "kafka-connect", "postgresql", "kcat", "monitoring")) {
            CaptureRun run = new CaptureRun(scenario);
            run.startBeforeTheMigration();
            assertAll(
                    optional(scenario, run::switchOverWithAControl, "a switchover"),
                    optional(
                            scenario,
                            run::loseMembersAndAWorker,
                            "a killed primary",
                            "a replaced member",
                            "the promotion of that member",
                            "the primary's pod is deleted",
                            "a killed worker"));
        }
    }

    @Test
    void aCaptureIsChangedRepairedAndRemoved() throws IOException {
        try (Scenario scenario = new Scenario("kafka", "kafka-connect", "postgresql", "kcat", "monitoring")) {
            CaptureRun run = new CaptureRun(scenario);
            run.startBeforeTheMigration();
            assertAll(
                    optional(scenario, run::addTables, "another table"),
                    optional(scenario, run::rotate, "a rotation"),
                    optional(scenario, run::recoverFromAGap, "a new snapshot"),
                    optional(scenario, run::remove, "the capture is removed"));
        }
    }

    @Test
    @Tag("published-connect")
    void aConsumerSkipsNoRecordAfterTheCutover() throws IOException {
        try (Scenario scenario = new Scenario("kafka", "kafka-connect", "monitoring")) {
            MirrorRun run = new MirrorRun(scenario);
            run.start();
            assertAll(
                    part(scenario, run::cutOver),
                    part(scenario, run::loseAnOutsideSource),
                    part(scenario, run::runAnotherConnector));
        }
    }
}
