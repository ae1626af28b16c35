package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.stack.Environment;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * With default options, no single failure loses an acknowledged write. Each system's leader is killed after a stall of its replication, is
 * cut off with the application, and stays away for a minute. The tests with {@code mayLoseWrites} show that these failures can lose
 * writes. Routes and processes are those of the test's own cluster.
 */
@Tag("release")
class DurabilityNodesTest {
    /** Shorter than any server's failure detection, so the leader does not know yet. */
    private static final Duration STALL = Duration.ofSeconds(4);

    /** Longer than Patroni's lock and Kafka's replica lag, so the other side elects a leader. */
    private static final Duration CUT = Duration.ofSeconds(45);

    private static final Duration ABSENCE = Duration.ofMinutes(1);

    @Test
    void kafka() throws IOException {
        losesNothing(TestedSystem.KAFKA);
    }

    @Test
    void postgresql() throws IOException {
        losesNothing(TestedSystem.POSTGRESQL);
    }

    @Test
    void rabbitmq() throws IOException {
        losesNothing(TestedSystem.RABBITMQ);
    }

    @Test
    void valkey() throws IOException {
        losesNothing(TestedSystem.VALKEY);
    }

    @Test
    void cassandra() throws IOException {
        losesNothing(TestedSystem.CASSANDRA);
    }

    @Test
    void elasticsearch() throws IOException {
        losesNothing(TestedSystem.ELASTICSEARCH);
    }

    @Test
    void zookeeper() throws IOException {
        losesNothing(TestedSystem.ZOOKEEPER);
    }

    @Test
    void etcd() throws IOException {
        losesNothing(TestedSystem.ETCD);
    }

    @Test
    void postgresqlThatMayLoseWrites() throws IOException {
        assertThat(lostIn(TestedSystem.POSTGRESQL, true)).isPositive();
    }

    @Test
    void valkeyThatMayLoseWrites() throws IOException {
        assertThat(lostIn(TestedSystem.VALKEY, true)).isPositive();
    }

    private static void losesNothing(TestedSystem system) throws IOException {
        assertThat(lostIn(system, false)).isZero();
    }

    /** Returns how many acknowledged writes the three failures have lost. */
    private static int lostIn(TestedSystem system, boolean mayLoseWrites) throws IOException {
        try (Scenario scenario = RunningStack.newScenario(system, mayLoseWrites ? "lossy" : "durable")) {
            RunningStack stack = new RunningStack(scenario, system);
            // Elasticsearch generates nothing until its security is decided.
            stack.start(
                    system == TestedSystem.ELASTICSEARCH ? system.stack().insecure() : system.stack(),
                    mayLoseWrites ? Environment::mayLoseWrites : UnaryOperator.identity());
            Faults faults = new Faults(stack, mayLoseWrites);
            Budget failure = system == TestedSystem.RABBITMQ ? Budget.SILENT_PEER : Budget.FAILURE;
            boolean awaitsPrimary = system == TestedSystem.VALKEY && !mayLoseWrites;

            faults.stage("the leader is killed after a stall", failure, faults::kill);
            faults.stage("the leader's node is cut off with the client", Budget.CLIENT_CUT_OFF, faults::cutOff);
            faults.stage(
                    "the leader stays away after a stall",
                    awaitsPrimary ? Budget.AWAITED_PRIMARY : failure,
                    faults::keepAway);
            return scenario.lostWrites();
        }
    }

    private record Pod(String name, String node, String address) {
        boolean isSentinel() {
            return name.contains("sentinel");
        }
    }

    private static final class Faults {
        private final RunningStack stack;
        private final Scenario scenario;
        private final boolean mayLoseWrites;

        Faults(RunningStack stack, boolean mayLoseWrites) {
            this.stack = stack;
            this.mayLoseWrites = mayLoseWrites;
            scenario = stack.scenario;
        }

        /** The writes are read back when the old leader has rejoined, because that is when it discards its own. */
        void stage(String name, Budget budget, Consumer<Pod> fault) {
            String leading = stack.leader();
            Pod leader = pods("--field-selector=metadata.name=" + leading).getFirst();
            (mayLoseWrites ? scenario.mayLoseWrites() : scenario)
                    .within(budget)
                    .restarting("db-.*")
                    .stage(name, () -> {
                        fault.accept(leader);
                        scenario.awaitWrites();
                        stack.leader();
                    });
        }

        void kill(Pod leader) {
            afterStall(leader, () -> scenario.killContainer(leader.name(), scenario.serverOf(leader.name())));
        }

        /** All kubelets share one network, so this node's keeps running. The client stays where it is, but has the node's routes. */
        void cutOff(Pod leader) {
            List<Pod> inside = new ArrayList<>();
            List<Pod> outside = new ArrayList<>();
            List<String> routes = new ArrayList<>();
            for (Pod member : members()) {
                if (member.node().equals(leader.node())) {
                    inside.add(member);
                    routes.add(Routes.fromApiServer(member.address()));
                } else {
                    outside.add(member);
                }
            }
            routes.addAll(between(inside, outside));
            // The client asks a Sentinel before each write, where a real one would keep its connection to the primary.
            outside.removeIf(Pod::isSentinel);
            routes.addAll(between(pods("-l app.kubernetes.io/instance=orders"), outside));
            Routes.without(scenario, routes, () -> LockSupport.parkNanos(CUT.toNanos()));
        }

        void keepAway(Pod leader) {
            scenario.withoutNewPods(() -> {
                afterStall(leader, () -> scenario.crash(leader.name()));
                LockSupport.parkNanos(ABSENCE.toNanos());
            });
        }

        private void afterStall(Pod leader, Runnable failure) {
            List<Pod> others = new ArrayList<>(members());
            // Valkey's Sentinels are no part of its replication.
            others.removeIf(pod -> pod.equals(leader) || pod.isSentinel());
            Routes.without(scenario, between(List.of(leader), others), () -> {
                LockSupport.parkNanos(STALL.toNanos());
                failure.run();
            });
        }

        private static List<String> between(List<Pod> one, List<Pod> other) {
            return Routes.between(
                    one.stream().map(Pod::address).toList(),
                    other.stream().map(Pod::address).toList());
        }

        private List<Pod> members() {
            return pods("-l apps.kubernetes.io/pod-index");
        }

        private List<Pod> pods(String selector) {
            return scenario.kubectl("get pods " + selector
                            + " --no-headers -o custom-columns=:.metadata.name,:.spec.nodeName,:.status.podIP")
                    .lines()
                    .filter(line -> !line.isBlank())
                    .map(line -> line.split(" +", -1))
                    .map(fields -> new Pod(fields[0], fields[1], fields[2]))
                    .toList();
        }
    }
}
