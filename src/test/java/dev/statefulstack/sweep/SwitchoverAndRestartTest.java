package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.ServerBase;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What {@code switchover} and {@code restart} do and refuse, without faults. */
class SwitchoverAndRestartTest {
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("shop");
    private static final Procedure RESTART = Procedure.restart("", DB.yaml());

    private static String yaml(String system) {
        ServerBase<?> stack = (ServerBase<?>) Systems.WITH_STACKS.stream()
                .filter(known -> known.name().equals(system))
                .findFirst()
                .orElseThrow()
                .stack()
                .apply("db");
        return stack.namespace("shop").replicas(3).yaml();
    }

    private static Map<String, String> statefulSets(SimulatedCluster cluster) {
        return cluster.store.all("statefulset").stream()
                .collect(Collectors.toMap(Store::name, set -> set.path("spec").toString()));
    }

    /** Runs it, and returns the pods that it has deleted, in order. */
    private static String deletions(Procedure procedure, SimulatedCluster cluster) {
        cluster.witness.stopped.clear();
        Procedure.Outcome outcome = procedure.run(cluster, cluster);
        assertThat(outcome.isSuccess()).as(outcome.output()).isTrue();
        return String.join(" ", cluster.witness.stopped);
    }

    @ParameterizedTest
    @CsvSource({
        "postgresql, db-2 db-0 db-1, by command",
        "kafka, db-2 db-0 db-1, by deletion",
        "valkey, db-sentinel-2 db-sentinel-1 db-sentinel-0 db-2 db-0 db-1, by deletion"
    })
    void theLeaderRestartsLastAndMovesOnce(String system, String order, String move) {
        Procedure restart = Procedure.restart("", yaml(system));
        SimulatedCluster cluster = restart.start();
        Map<String, String> before = statefulSets(cluster);

        assertThat(deletions(restart, cluster)).isEqualTo(order);
        assertThat(cluster.servers.leaders.moves).containsExactly(move);
        assertThat(statefulSets(cluster)).isEqualTo(before);
    }

    @Test
    void aPodThatIsNotReadyRestartsFirst() {
        SimulatedCluster cluster = RESTART.start();
        Controllers.setReady(cluster.store.objects.get("pod/db-0"), false);

        assertThat(deletions(RESTART, cluster)).isEqualTo("db-0 db-2 db-1");
    }

    @Test
    void anInterruptedRestartSkipsTheNewPods() {
        SimulatedCluster cluster = RESTART.start();
        Kube breaksTheSecondPod = (timeout, input, words) -> {
            if (cluster.witness.stopped.contains("db-0")) {
                cluster.servers.down.add("db-0");
            }
            return cluster.run(timeout, input, words);
        };
        assertThat(RESTART.run(breaksTheSecondPod, cluster).output()).contains("no progress", "Run the same command");
        cluster.servers.down.clear();

        assertThat(deletions(RESTART, cluster)).isEqualTo("db-1");
    }

    @Test
    void aSwitchoverToThePrimaryChangesNothing() {
        Procedure switchover = Procedure.switchover("", DB.yaml(), "db-2");
        SimulatedCluster cluster = switchover.start();

        assertThat(switchover.run(cluster, cluster).output())
                .contains("moves from db-1 to db-2", "switched over to db-2");
        assertThat(switchover.run(cluster, cluster).output()).contains("db-2 is the primary of shop/db already");
        assertThat(cluster.servers.leaders.moves).hasSize(1);
    }

    @Test
    void fluxNeedsNoPause() {
        SimulatedCluster cluster = RESTART.start();
        cluster.store
                .objects
                .get("statefulset/db")
                .withObject("/metadata/labels")
                .put("kustomize.toolkit.fluxcd.io/name", "shop");

        assertThat(deletions(RESTART, cluster)).isEqualTo("db-2 db-0 db-1");
    }

    static Stream<Arguments> refusals() {
        Consumer<SimulatedCluster> healthy = cluster -> {};
        Consumer<SimulatedCluster> cutOff = cluster -> cluster.servers.cutOff.add("db-0");
        Consumer<SimulatedCluster> rolling = cluster -> cluster.store
                .objects
                .get("statefulset/db")
                .withObject("/status")
                .put("updateRevision", "db-next");
        Consumer<SimulatedCluster> applying =
                cluster -> cluster.store.create(Store.parse("""
                {apiVersion: v1, kind: ConfigMap, data: {workloads: StatefulSet shop/db},
                 metadata: {name: statefulstack-apply-1, labels: {statefulstack.dev/apply: progress}}}""").getFirst());
        String orders = StatefulStack.deployment("orders")
                .namespace("shop")
                .image("orders:1.0.0")
                .yaml();
        return Stream.of(
                Arguments.of("is unhealthy", RESTART, cutOff),
                Arguments.of("is unhealthy", Procedure.switchover("", DB.yaml(), ""), cutOff),
                Arguments.of("has not reached db-0", RESTART, rolling),
                Arguments.of("an apply of shop/db has not finished", RESTART, applying),
                Arguments.of(
                        "shop/db is stopped", Procedure.restart("", DB.stopped().yaml()), healthy),
                Arguments.of(
                        "shop/db is stopped",
                        Procedure.switchover("", DB.stopped().yaml(), "db-0"),
                        healthy),
                Arguments.of("rollout restart deployment/orders", Procedure.restart("", orders), healthy),
                Arguments.of("name one of db-0, db-1, db-2", Procedure.switchover("", DB.yaml(), "db-3"), healthy),
                Arguments.of(
                        "chooses the new primary itself", Procedure.switchover("", yaml("valkey"), "db-2"), healthy),
                Arguments.of("it has no primary", Procedure.switchover("", yaml("cassandra"), ""), healthy),
                Arguments.of("kafka has no command", Procedure.switchover("", yaml("kafka"), ""), healthy),
                Arguments.of(
                        "no other member is ready",
                        Procedure.switchover("", DB.replicas(1).firstOrdinal(1).yaml(), ""),
                        healthy));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("refusals")
    void aRefusalChangesNothing(String message, Procedure procedure, Consumer<SimulatedCluster> trouble) {
        SimulatedCluster cluster = procedure.start();
        trouble.accept(cluster);
        Map<String, String> before = cluster.witness.state();

        Procedure.Outcome outcome = procedure.run(cluster, cluster);

        assertThat(outcome.output()).contains(message, "fix: ");
        assertThat(outcome.isSuccess()).isFalse();
        assertThat(cluster.witness.state()).isEqualTo(before);
    }
}
