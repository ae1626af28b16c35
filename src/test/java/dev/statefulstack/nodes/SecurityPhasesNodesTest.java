package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.stack.Environment;
import java.io.IOException;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A running cluster gets {@code secure()} while an application writes. One that starts in plaintext is backed up in each phase. */
@Tag("extended")
class SecurityPhasesNodesTest {
    @Test
    void kafka() throws IOException {
        fromPlaintext(TestedSystem.KAFKA);
    }

    @Test
    void postgresql() throws IOException {
        fromPlaintext(TestedSystem.POSTGRESQL);
    }

    @Test
    void rabbitmq() throws IOException {
        fromPlaintext(TestedSystem.RABBITMQ);
    }

    @Test
    void valkey() throws IOException {
        fromPlaintext(TestedSystem.VALKEY);
    }

    @Test
    void cassandra() throws IOException {
        fromPlaintext(TestedSystem.CASSANDRA);
    }

    @Test
    void elasticsearch() throws IOException {
        fromPlaintext(TestedSystem.ELASTICSEARCH);
    }

    @Test
    void zookeeper() throws IOException {
        fromPlaintext(TestedSystem.ZOOKEEPER);
    }

    @Test
    void etcd() throws IOException {
        fromPlaintext(TestedSystem.ETCD);
    }

    @Test
    void kafkaWithTls() throws IOException {
        fromTls(TestedSystem.KAFKA);
    }

    @Test
    void postgresqlWithTls() throws IOException {
        fromTls(TestedSystem.POSTGRESQL);
    }

    @Test
    void rabbitmqWithTls() throws IOException {
        fromTls(TestedSystem.RABBITMQ);
    }

    @Test
    void valkeyWithTls() throws IOException {
        fromTls(TestedSystem.VALKEY);
    }

    @Test
    void cassandraWithTls() throws IOException {
        fromTls(TestedSystem.CASSANDRA);
    }

    @Test
    void elasticsearchWithTls() throws IOException {
        fromTls(TestedSystem.ELASTICSEARCH);
    }

    @Test
    void zookeeperWithTls() throws IOException {
        fromTls(TestedSystem.ZOOKEEPER);
    }

    @Test
    void etcdWithTls() throws IOException {
        fromTls(TestedSystem.ETCD);
    }

    private static void fromPlaintext(TestedSystem system) throws IOException {
        PhaseStages phases = new PhaseStages(system, false);
        if (phases.hasBackups()) {
            withBackups(phases);
        } else {
            withoutBackups(phases, "plain");
        }
    }

    private static void fromTls(TestedSystem system) throws IOException {
        withoutBackups(new PhaseStages(system, true), "tls");
    }

    private static void withoutBackups(PhaseStages phases, String topic) throws IOException {
        try (Scenario scenario = RunningStack.newScenario(phases.system(), topic)) {
            secure(new RunningStack(scenario, phases.system()), phases, () -> {});
        }
    }

    private static void withBackups(PhaseStages phases) throws IOException {
        try (BackupRun backups = new BackupRun(phases.system().script(), "monitoring")) {
            RunningStack run = new RunningStack(backups.scenario, phases.system());
            run.scenario.diagnoseEvery(Duration.ofMinutes(1));
            run.scenario.cannotAnswer("-- (hostname|getent) ");
            if (phases.system() == TestedSystem.ELASTICSEARCH) {
                // The Secrets come first, because a PVC that exists may have data that depends on them.
                run.declare(phases.before(), UnaryOperator.identity());
                run.command("secrets --create");
                new SharedDirectory(run.scenario).claim();
            }
            secure(run, phases, () -> backups.succeeds("--now"));
            backups.backUp();
        }
    }

    private static void secure(RunningStack run, PhaseStages phases, Runnable inEachPhase) {
        run.start(phases.before(), UnaryOperator.identity());
        run.declare(phases.after(), Environment::secure);
        assertThat(run.scenario
                        .run("statefulstack apply --yes manifests.yaml 2>&1")
                        .out())
                .contains("skips a phase", "must not be applied");
        phases.stages(inEachPhase).forEach(stage -> stage.runIfSelected(run));
        run.checkNothingIsLeft();
    }
}
