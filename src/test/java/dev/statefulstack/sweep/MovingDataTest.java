package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.AnyStack;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the procedures that move data do and refuse, without faults. */
class MovingDataTest {
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("shop");
    private static final KafkaStack KAFKA =
            StatefulStack.kafka("kafka").namespace("shop").replicas(3);

    private static Procedure change(AnyStack before, AnyStack after) {
        return Procedure.apply("", before.yaml(), after.yaml());
    }

    static Stream<Object[]> refusals() {
        return Stream.of(
                new Object[] {change(DB, DB.storage("20Gi", "fats")), "no StorageClass fats"},
                new Object[] {change(DB, DB.storage("3Gi")), "request at least 4Gi"},
                new Object[] {change(DB.replicas(1), DB.replicas(1).storage("5Gi")), ".restoredFrom"},
                new Object[] {
                    change(KAFKA, KAFKA.storage("20Gi", "fast")),
                    "kafka-2 has data that no other member has: the topic logs"
                },
                new Object[] {
                    change(KAFKA.topic("orders", 5), KAFKA.topic("orders", 5, 1)),
                    "--accept-risk kafka-replication-factor-changed"
                },
                new Object[] {
                    change(
                            KAFKA.topic("orders", 5),
                            KAFKA.topic("orders", 5, 1).topicConfig("orders", "min.insync.replicas", "1")),
                    "would silently lower"
                },
                new Object[] {Procedure.replace("", DB.replicas(1).yaml(), "db-0"), "a single member"},
                new Object[] {Procedure.replace("", KAFKA.yaml(), "kafka-2", "data-lost"), "the topic logs"});
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("refusals")
    void aRefusalDeletesNoData(Procedure procedure, String reason) {
        SimulatedCluster cluster = procedure.start().copy();
        String partitions = cluster.servers.brokers.toString();

        Procedure.Outcome outcome = procedure.run(cluster, cluster);

        assertThat(outcome.output()).contains(reason);
        assertThat(outcome.isSuccess()).isFalse();
        assertThat(cluster.witness.deleted).allMatch(key -> key.startsWith("job/"));
        assertThat(cluster.servers.brokers).hasToString(partitions);
    }

    @Test
    void thePrimaryMovesLastAndNoOldVolumeGrows() {
        Procedure move = change(DB, DB.storage("900Gi", "fast"));
        SimulatedCluster cluster = move.start();

        assertThat(move.run(cluster, cluster).output())
                .containsSubsequence(
                        "switching over from db-1 to db-0",
                        "delete pvc data-db-2",
                        "delete pvc data-db-1",
                        "patronictl switchover",
                        "delete pvc data-db-0",
                        "applied")
                .doesNotContain("patch pvc");
        assertThat(cluster.servers.leaders.moves)
                .as("once for the new WAL limits, and once for the volume")
                .containsExactly("by command", "by command");
    }

    @Test
    void namingTheDefaultClassMovesNothing() {
        Procedure move = change(DB.storage("5Gi"), DB.storage("5Gi", "standard"));
        SimulatedCluster cluster = move.start();

        assertThat(move.run(cluster, cluster).isSuccess()).isTrue();
        assertThat(cluster.witness.deleted).containsExactly("statefulset/db");
    }

    @Test
    @Tag("exhaustive")
    void aClassOnWhichNoMemberStartsCanBeReverted() {
        Procedure move = change(DB.storage("5Gi"), DB.storage("5Gi", "fast"));
        SimulatedCluster cluster = move.start();
        Runnable fails = () -> cluster.servers.down.add("db-2");
        assertThat(move.run(whenDeleted(cluster, "db-2", fails), cluster).output())
                .contains("no progress");

        assertThat(change(DB, DB.storage("5Gi", "fast").cpu("2"))
                        .run(cluster, cluster)
                        .output())
                .containsSubsequence("continues at step", "finishing the replacement of db-2", "no progress");
        Procedure.Outcome revert =
                change(DB, DB.storage("5Gi")).run(whenDeleted(cluster, "db-2", cluster.servers.down::clear), cluster);

        assertThat(revert.isSuccess()).as(revert.output()).isTrue();
        assertThat(cluster.store.all("persistentvolumeclaim").toString()).doesNotContain("fast");
        assertThat(cluster.store.all("persistentvolume")).hasSize(3);
    }

    private static Kube whenDeleted(SimulatedCluster cluster, String pod, Runnable effect) {
        return (timeout, input, words) -> {
            if (words.containsAll(List.of("delete", pod))) {
                effect.run();
            }
            return cluster.run(timeout, input, words);
        };
    }

    @Test
    void aLostDiskWithTheOnlyCopyNeedsAFlagAndKeepsItsVolume() {
        Procedure replace = Procedure.replace("", KAFKA.yaml(), "kafka-2");
        SimulatedCluster cluster = replace.start().copy();
        cluster.servers.down.add("kafka-2");
        cluster.controllers.tick();

        assertThat(replace.run(cluster, cluster).output()).contains("the topic logs", "--accept-risk data-lost");
        assertThat(cluster.witness.deleted).isEmpty();
        assertThat(Procedure.replace("", "", "kafka-2", "data-lost")
                        .run(whenDeleted(cluster, "kafka-2", cluster.servers.down::clear), cluster)
                        .output())
                .containsSubsequence("data is lost in the topic logs", "holding kafka-2", "replaced kafka-2");
        assertThat(cluster.store.objects).containsKey("persistentvolume/pv-data-kafka-2");
    }

    @Test
    void aHigherFactorBlocksNoWriteAndLeavesTheSettingsAsTheyWere() {
        Procedure raise = change(KAFKA.topic("logs", 1, 1), KAFKA.topic("logs", 1, 3));
        SimulatedCluster cluster = raise.start().copy();
        Brokers brokers = cluster.servers.brokers;
        Map<String, String> settings = Map.copyOf(brokers.settings);

        assertThat(raise.run(cluster, cluster).output())
                .containsSubsequence("to copy: 2 replicas", "50 MiB/s", "7629 MiB remaining", "applied");
        assertThat(brokers.replicas.get("logs-0")).startsWith(2).hasSize(3);
        assertThat(brokers.hasBlockedWrites).isFalse();
        assertThat(brokers.settings).isEqualTo(settings);
    }
}
