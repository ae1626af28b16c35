package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.sequence.Event;
import dev.statefulstack.sequence.Sequence;
import dev.statefulstack.sequence.Trial;
import dev.statefulstack.sequence.Year;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One installation of each system lives through a {@link Year}, while an application writes. The packed command of 6c90cb7b installs it,
 * and this build's runs the operations. Each must keep the invariants of sequences, and pass the checks of a {@link Scenario}'s stage.
 *
 * <p>{@code -Dyear.seed=N} selects other operations, and {@code -Dyear.only=REGEX} some of them by name.
 */
@Tag("release")
class YearNodesTest {
    private static final long SEED = Long.getLong("year.seed", 1);

    @Test
    void postgresql() throws IOException {
        live("db", 15);
    }

    @Test
    void kafka() throws IOException {
        live("kafka", 15);
    }

    @Test
    void etcd() throws IOException {
        live("etcd", 6);
    }

    @Test
    void valkey() throws IOException {
        live("cache", 6);
    }

    @Test
    void cassandra() throws IOException {
        live("ring", 6);
    }

    @Test
    void rabbitmq() throws IOException {
        live("mq", 6);
    }

    @Test
    void elasticsearch() throws IOException {
        live("search", 6);
    }

    @Test
    void zookeeper() throws IOException {
        live("zk", 6);
    }

    private static void live(String name, int count) throws IOException {
        YearStack stack = YearStack.named(name);
        List<Year.Operation> operations = Year.operations(SEED, stack.installed(), stack.credentials(), count).stream()
                .filter(operation -> operation.name().matches(System.getProperty("year.only", ".*")))
                .toList();
        assertThat(operations).as("the operations that -Dyear.only selects").isNotEmpty();
        PackedCommand older = PackedCommand.of("6c90cb7b");
        try (BackupRun backups =
                new BackupRun(stack.scripts().get(1), stack.scripts().get(0))) {
            Scenario scenario = backups.scenario;
            scenario.diagnoseEvery(Duration.ofMinutes(1));
            if (List.of(Protocol.ETCD, Protocol.ELASTICSEARCH).contains(stack.protocol())) {
                scenario.cannotAnswer("-- (hostname|getent) ");
            }
            NodesInstallation installation = new NodesInstallation(scenario, stack);
            installation.installWith(older);
            Application application = new Application(scenario, stack.protocol(), name);
            application.prepare();
            scenario.keepWriting(application::write, application::read);

            Trial trial = Trial.of(new Sequence(List.of(stack.installed()), List.of()), installed -> installation);
            assertThat(trial.violations()).as("after the installation").isEmpty();
            for (Year.Operation operation : operations) {
                if (operation.isInterrupted() || operation.name().matches("stopped|class|replace .*")) {
                    // These hold a member back, or leave the stack without pods.
                    scenario.expecting(".*");
                }
                scenario.stage(operation.events().toString(), () -> {
                    trial.playAndRecover(operation.events());
                    // The year goes on while the stack works, so that one long run can find several faults.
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
                            .filter(Year.Operation::isInterrupted)
                            .toList());
        }
    }
}
