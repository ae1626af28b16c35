package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.sequence.Event;
import dev.statefulstack.sequence.Sequence;
import dev.statefulstack.sequence.Trial;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Interrupts operations on an installation of the last release, while an application writes. That release's command installs it,
 * and this build's runs the operations. Each must keep the invariants of sequences, and pass the checks of a {@link Scenario}'s stage.
 */
@Tag("extended")
class InterruptionsNodesTest {
    @Test
    void postgresql() throws IOException {
        play(InterruptedSequence.POSTGRESQL);
    }

    @Test
    void postgresqlCommands() throws IOException {
        play(InterruptedSequence.POSTGRESQL_COMMANDS);
    }

    @Test
    void kafka() throws IOException {
        play(InterruptedSequence.KAFKA);
    }

    @Test
    void kafkaCommands() throws IOException {
        play(InterruptedSequence.KAFKA_COMMANDS);
    }

    @Test
    void etcd() throws IOException {
        play(InterruptedSequence.ETCD);
    }

    @Test
    void valkey() throws IOException {
        play(InterruptedSequence.VALKEY);
    }

    @Test
    void cassandra() throws IOException {
        play(InterruptedSequence.CASSANDRA);
    }

    @Test
    void rabbitmq() throws IOException {
        play(InterruptedSequence.RABBITMQ);
    }

    @Test
    void elasticsearch() throws IOException {
        play(InterruptedSequence.ELASTICSEARCH);
    }

    @Test
    void zookeeper() throws IOException {
        play(InterruptedSequence.ZOOKEEPER);
    }

    private static void play(InterruptedSequence sequence) throws IOException {
        SequenceStack stack = sequence.stack();
        List<InterruptedSequence.Operation> operations = sequence.upToLast(RunRecord::selects);
        assertThat(operations).as("the stages that -Dnodes.stages selects").isNotEmpty();
        PackedCommand older = PackedCommand.lastRelease();
        try (BackupRun backups =
                new BackupRun(stack.scripts().get(1), stack.scripts().get(0))) {
            Scenario scenario = backups.scenario;
            scenario.diagnoseEvery(Duration.ofMinutes(1));
            if (List.of(Protocol.ETCD, Protocol.ELASTICSEARCH).contains(stack.protocol())) {
                scenario.cannotAnswer("-- (hostname|getent) ");
            }
            NodesInstallation installation = new NodesInstallation(scenario, stack);
            installation.installWith(older);
            Application application = new Application(scenario, stack.protocol(), stack.name());
            application.prepare();
            scenario.keepWriting(application::write, application::read);

            Trial trial = Trial.of(new Sequence(List.of(stack.installed()), List.of()), installed -> installation);
            assertThat(trial.violations()).as("after the installation").isEmpty();
            for (InterruptedSequence.Operation operation : operations) {
                if (operation.isInterrupted()) {
                    // These hold a member back, or leave the stack without pods.
                    scenario.expecting(".*");
                }
                scenario.within(operation.budget()).stage(operation.name(), () -> {
                    trial.playAndRecover(operation.events());
                    // The test continues while the stack works, so that one long run can find several faults.
                    trial.violations().forEach((invariant, what) -> scenario.say(invariant + ": " + what));
                });
            }
            assertThat(trial.violations()).as("see apply.log").isEmpty();
            // Elasticsearch rejects its users after a start, until its security index has recovered.
            if (!stack.protocol().equals(Protocol.ELASTICSEARCH)) {
                assertThat(application.refusals)
                        .as("the application was refused")
                        .isEmpty();
            }
            if (!stack.protocol().equals(Protocol.KAFKA)) {
                backups.backUp();
            }
            assertThat(trial.played().events())
                    .as("each interruption has struck")
                    .filteredOn(event ->
                            event instanceof Event.Run run && run.interruption().number() > 0)
                    .hasSameSizeAs(operations.stream()
                            .filter(InterruptedSequence.Operation::isInterrupted)
                            .toList());
        }
    }
}
