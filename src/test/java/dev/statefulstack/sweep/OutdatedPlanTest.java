package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.CommandUser;
import dev.statefulstack.internal.ops.rebalance.Rebalance;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.postgresql.PostgreSqlStack;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A plan waits at its prompt while somebody else changes the cluster. */
class OutdatedPlanTest {
    private static final KafkaStack KAFKA =
            StatefulStack.kafka("kafka").namespace("shop").replicas(3).topic("orders", 1);
    private static final PostgreSqlStack DB =
            StatefulStack.postgresql("db").namespace("shop").login("orders");
    private static final String SETTINGS =
            "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: own, namespace: shop}, data: {level: %s}}\n";

    private static Consumer<SimulatedCluster> runs(Procedure colleague) {
        return cluster -> {
            Procedure.Outcome outcome = colleague.run(cluster, cluster);
            assertThat(outcome.isSuccess()).as(outcome.output()).isTrue();
        };
    }

    private static Consumer<SimulatedCluster> applies(String yaml) {
        return runs(Procedure.apply("", "", yaml));
    }

    static Stream<Arguments> outdated() {
        String kafka = KAFKA.yaml();
        String db = DB.yaml();
        Consumer<SimulatedCluster> grows = applies(DB.replicas(4).yaml());
        Procedure rebalance = new Procedure("rebalance", kafka, (cluster, user, out) -> {
            Procedure.runner(cluster, Procedure.YES, user, out)
                    .run(new Rebalance(Procedure.stack(cluster), List.of(), Map.of()));
            return true;
        });
        return Stream.of(
                arguments(
                        Procedure.apply(
                                "a new topic", kafka, KAFKA.topic("audit", 1).yaml()),
                        applies(KAFKA.topicConfig("orders", "retention.ms", "2592000000")
                                .yaml()),
                        "ConfigMap shop/kafka-"),
                arguments(
                        Procedure.apply("a new login", db, DB.login("mailer").yaml()),
                        applies(DB.login("billing").yaml()),
                        "Job shop/db-"),
                arguments(
                        Procedure.apply(
                                "an object of no stack",
                                db + SETTINGS.formatted("info"),
                                DB.login("mailer").yaml() + SETTINGS.formatted("info")),
                        applies(db + SETTINGS.formatted("debug")),
                        "ConfigMap shop/own"),
                arguments(
                        Procedure.apply(
                                "a hand-edited Service", db, DB.login("mailer").yaml()),
                        (Consumer<SimulatedCluster>) cluster -> cluster.store
                                .objects
                                .get("service/db")
                                .withObject("/spec")
                                .put("sessionAffinity", "ClientIP"),
                        "Service shop/db"),
                arguments(Procedure.restart("restart", db), grows, "StatefulSet shop/db"),
                arguments(Procedure.switchover("switchover", db, "db-0"), grows, "StatefulSet shop/db"),
                arguments(
                        Procedure.replace("replace", db, "db-2"),
                        runs(Procedure.replace("", db, "db-2")),
                        "PersistentVolumeClaim shop/data-db-2"),
                arguments(rebalance, applies(KAFKA.moreBrokers(1).yaml()), "StatefulSet shop/kafka-broker"),
                arguments(
                        Procedure.rotate(
                                "a rotation",
                                db,
                                Snapshot.ofText("shop.yaml", db),
                                "db-login-orders",
                                "permissions-lost"),
                        grows,
                        "StatefulSet shop/db"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("outdated")
    void itRunsNoStep(Procedure procedure, Consumer<SimulatedCluster> meanwhile, String changed) {
        SimulatedCluster cluster = procedure.start();
        Map<String, String> found = new TreeMap<>();

        assertThatThrownBy(() -> run(procedure, cluster, () -> {
                    meanwhile.accept(cluster);
                    found.putAll(cluster.witness.state());
                }))
                .isInstanceOf(StoppedException.class)
                .hasMessageContainingAll("the cluster has changed since the plan was made", changed);
        assertThat(cluster.witness.state()).isEqualTo(found);
    }

    static Stream<Consumer<SimulatedCluster>> unrelated() {
        return Stream.of(
                applies(KAFKA.yaml()),
                cluster -> cluster.store
                        .objects
                        .get("service/db")
                        .withObject("/metadata/annotations")
                        .put("cloud.google.com/neg-status", "{}"),
                cluster -> cluster.call("shop", "", "delete", "pod", "db-2"));
    }

    @ParameterizedTest
    @MethodSource("unrelated")
    void anotherStackOrAControllerDoesNotOutdateIt(Consumer<SimulatedCluster> meanwhile) {
        Procedure procedure = Procedure.apply("", DB.yaml(), DB.login("mailer").yaml());
        SimulatedCluster cluster = procedure.start();

        assertThat(run(procedure, cluster, () -> meanwhile.accept(cluster))).isTrue();
    }

    private static boolean run(Procedure procedure, SimulatedCluster cluster, Runnable atThePrompt) {
        PrintStream out = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        CommandUser user = new CommandUser() {
            @Override
            public boolean approves() {
                atThePrompt.run();
                return true;
            }

            @Override
            public void diagnose(String namespace) {}
        };
        return procedure.command().run(new Cluster(cluster, cluster, "simulated", out), user, out);
    }
}
