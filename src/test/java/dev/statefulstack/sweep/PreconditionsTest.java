package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.valkey.ValkeyStack;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A procedure stops, the cluster changes, and the next run must not trust what the first one has seen. */
@Tag("exhaustive")
class PreconditionsTest {
    private static final KafkaStack KAFKA =
            StatefulStack.kafka("kafka").namespace("shop").replicas(3);
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("shop");
    private static final String APPLY = "apply -f -";

    private Procedure procedure;
    private SimulatedCluster cluster;

    private void stopAt(String call, AnyStack before, AnyStack after) {
        procedure = Procedure.apply("", before.yaml(), after.yaml());
        cluster = procedure.start().copy();
        Kube expiring = (timeout, input, words) -> String.join(" ", words).contains(call)
                ? SimulatedCluster.error("token expired")
                : cluster.run(timeout, input, words);
        assertThat(procedure.run(expiring, cluster).output()).contains("token expired");
    }

    private String resume() {
        return procedure.run(cluster, cluster).output();
    }

    /** Resumes while a server gives another answer. */
    private String resumeWith(String call, UnaryOperator<String> answer) {
        return procedure
                .run(
                        (timeout, input, words) -> {
                            Kube.Result result = cluster.run(timeout, input, words);
                            return String.join(" ", words).contains(call)
                                    ? result.withStdout(answer.apply(result.out()))
                                    : result;
                        },
                        cluster)
                .output();
    }

    @ParameterizedTest
    @CsvSource({"1, apply -f -", "1, unregister --bootstrap", "1, delete pvc", "0, delete statefulset", "0, delete pvc"
    })
    void aBrokerThatHasGotAPartitionIsDrainedAgain(int remaining, String call) {
        stopAt(call, KAFKA.moreBrokers(2), remaining == 0 ? KAFKA : KAFKA.moreBrokers(remaining));
        cluster.servers.brokers.replicas.put("orders-0", List.of(0, 1, 101));

        assertThat(resume())
                .containsSubsequence(
                        "draining again",
                        "orders-0",
                        "all partitions are in place",
                        call.equals(APPLY) ? "applying" : call,
                        "applied");
        assertThat(cluster.servers.brokers.toString()).doesNotContain("101", "cordoned");
    }

    @Test
    void aStoppedBrokerWithTheOnlyReplicaKeepsItsVolume() {
        stopAt("unregister --bootstrap", KAFKA.moreBrokers(2), KAFKA.moreBrokers(1));
        cluster.servers.brokers.replicas.put("logs-0", List.of(101));

        assertThat(resumeWith("kafka-topics", answer -> answer.replace("Leader: 101", "Leader: none")))
                .contains("only copy of logs-0", "apply the former manifests");
        assertThat(cluster.store.objects).containsKey("persistentvolumeclaim/data-kafka-broker-101");
        assertThat(Procedure.apply("", "", procedure.before())
                        .run(cluster, cluster)
                        .isSuccess())
                .isTrue();
    }

    static Stream<Object[]> scaleDowns() {
        EtcdStack etcd =
                StatefulStack.etcd("etcd").namespace("shop").bootstrapped().allow("quorum-even", "a test");
        CassandraStack ring = StatefulStack.cassandra("ring").namespace("shop").initialReplicas(3);
        RabbitMqStack mq = StatefulStack.rabbitmq("mq").namespace("shop");
        ElasticsearchStack search = StatefulStack.elasticsearch("search")
                .namespace("shop")
                .insecure()
                .initialReplicas(3)
                .bootstrapped();
        return Stream.of(
                new Object[] {
                    etcd.replicas(4),
                    etcd,
                    "member remove",
                    "member list",
                    "id0, started, etcd-0, url\nid3, started, etcd-3, url"
                },
                new Object[] {
                    ring.replicas(4),
                    ring.replicas(3),
                    "nodetool decommission",
                    "&& echo end",
                    "UN  ring-0\nDN  ring-3\nend"
                },
                new Object[] {mq.replicas(5), mq.replicas(3), "forget_cluster_node", "cluster_status", ""},
                new Object[] {search.replicas(4), search.replicas(3), "exclude._name", "_cat/health", "red"});
    }

    @ParameterizedTest(name = "{2}")
    @MethodSource("scaleDowns")
    void aMemberThatIsBackLeavesAgainAndKeepsItsVolumeUntilTheServersAgree(
            AnyStack before, AnyStack after, String removal, String question, String answer) {
        stopAt(APPLY, before, after);
        // The servers of a copy have no history, so all pods are members.
        cluster = cluster.copy();
        Kube doubting = (timeout, input, words) ->
                cluster.store.all("pod").size() == 3 && String.join(" ", words).contains(question)
                        ? SimulatedCluster.ok(answer)
                        : cluster.run(timeout, input, words);

        assertThat(procedure.run(doubting, cluster).output())
                .containsSubsequence("can stop", removal, "applying", "Delete the PVCs", "stopped at");
        assertThat(cluster.witness.deleted).noneMatch(key -> key.startsWith("persistentvolumeclaim"));
    }

    @Test
    void thePrimaryIsLookedUpAgainBeforeMembersStop() {
        stopAt(APPLY, DB, DB.replicas(2));

        assertThat(resume()).containsSubsequence("db-2 can stop", "patronictl switchover", "applying", "applied");
    }

    @Test
    void aMemberThatSomebodyScalesUpMeanwhileKeepsItsVolume() {
        stopAt(APPLY, DB, DB.replicas(2));
        Kube autoscaled = (timeout, input, words) -> {
            if (cluster.store.all("pod").size() == 2 && words.contains("health")) {
                cluster.store.objects.get("statefulset/db").withObject("/spec").put("replicas", 3);
            }
            return cluster.run(timeout, input, words);
        };

        assertThat(procedure.run(autoscaled, cluster).output()).contains("db-2 is a member again");
        assertThat(cluster.witness.deleted).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"500, noeviction, true", "300, noeviction, false", "500, allkeys-lru, false", "500, volatile-lru, true"
    })
    void maxmemoryDoesNotFallBelowTheData(long mebibytes, String policy, boolean isRefused) {
        ValkeyStack cache =
                StatefulStack.valkey("cache").namespace("shop").replicas(3).config("maxmemory-policy", policy);
        procedure = Procedure.apply("", cache.yaml(), cache.memory("1Gi").yaml());
        cluster = procedure.start().copy();

        String output = resumeWith("valkey-cli info", answer -> answer.replace("1000", Long.toString(mebibytes << 20)));

        assertThat(output).contains("valkey-maxmemory-lowered", isRefused ? "holds 500Mi" : " applied");
        assertThat(cluster.store
                        .objects
                        .get("statefulset/cache")
                        .at("/spec/template/spec/containers/0/resources/limits/memory")
                        .asString())
                .isEqualTo(isRefused ? "2Gi" : "1Gi");
        String fixed = cache.memory("1Gi").config("maxmemory", "663900652").yaml();
        assertThat(Procedure.apply("", "", fixed).run(cluster, cluster).output())
                .contains(" applied");
    }

    @ParameterizedTest
    @CsvSource({"600, 'holds 600Mi, which is too much for a heap of 768Mi'", "500, ' applied'"})
    void theHeapOfZooKeeperDoesNotFallBelowItsData(long mebibytes, String expected) {
        var ensemble = StatefulStack.zookeeper("zk").namespace("shop");
        procedure = Procedure.apply("", ensemble.yaml(), ensemble.memory("1Gi").yaml());
        cluster = procedure.start().copy();

        assertThat(resumeWith("printf mntr", answer -> "zk_approximate_data_size\t" + (mebibytes << 20)))
                .contains("zookeeper-heap-lowered", expected);
    }

    private void stopUpgradeAt(String call) {
        PostgreSqlStack saved = DB.backup(Backup.toS3("s3://backups/shop", "s3"));
        stopAt(call, saved.image("timescale/timescaledb-ha:pg17.12-ts2.32.1-oss"), saved);
    }

    @Test
    void anUpgradeKeepsTheReplicasIfTheUpgradedVolumeIsGone() {
        stopUpgradeAt("delete pvc data-db-1");
        cluster.store.objects.remove("persistentvolumeclaim/data-db-0");

        assertThat(resume()).contains("the PVC data-db-0 has been deleted");
        assertThat(cluster.store.objects).containsKey("persistentvolumeclaim/data-db-1");
    }

    @Test
    void aSlotThatAppearsAfterTheRehearsalPreventsTheDowntime() {
        stopUpgradeAt("patronictl switchover");

        assertThat(resumeWith("end of obstacles", answer -> "the logical replication slot cdc exists\n" + answer))
                .contains("on db-0, the logical replication slot cdc exists");
        assertThat(cluster.store.objects).containsKeys("pod/db-0", "pod/db-1", "pod/db-2");
        assertThat(resume())
                .containsSubsequence(
                        "wait pod/db-0",
                        "vacuumdb",
                        "db-backup-upgraded",
                        "rollout status",
                        "delete pvc data-db-2",
                        "applied");
    }

    @Test
    void theLastOldVolumeStaysUnlessThePrimaryRunsTheNewVersion() {
        stopUpgradeAt("delete pvc data-db-2");

        assertThat(resumeWith("server_version", answer -> "17.12")).contains("the primary does not run PostgreSQL 18");
        assertThat(cluster.witness.deleted).doesNotContain("persistentvolumeclaim/data-db-2");
    }

    @Test
    void aRevertRebuildsNoMemberThatHasNotMoved() {
        stopAt("patch persistentvolume/", DB.storage("5Gi"), DB.storage("5Gi", "fast"));

        assertThat(Procedure.apply("", "", procedure.before())
                        .run(cluster, cluster)
                        .output())
                .contains(" applied")
                .doesNotContain("delete pvc");
    }

    @Test
    void aRevertCancelsADrainAndLiftsItsCordon() {
        procedure = Procedure.apply(
                "", KAFKA.moreBrokers(2).yaml(), KAFKA.moreBrokers(1).yaml());
        cluster = procedure.start().copy();
        Brokers brokers = cluster.servers.brokers;
        Map<String, String> settings = Map.copyOf(brokers.settings);
        procedure.run(
                (timeout, input, words) -> {
                    Kube.Result result = cluster.run(timeout, input, words);
                    return words.contains("--execute") ? SimulatedCluster.error("token expired") : result;
                },
                cluster);
        assertThat(brokers.settings).containsEntry("brokers 101 cordoned.log.dirs", "*");

        assertThat(Procedure.apply("", "", procedure.before())
                        .run(cluster, cluster)
                        .output())
                .containsSubsequence("canceling the reassignment", "uncordoned broker 101", "applied");
        assertThat(brokers.settings).isEqualTo(settings);
    }
}
