package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.stack.AnyStack;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Removing members keeps all data, and does not need a member that is dead. */
class ScaleDownTest {
    private static final RabbitMqStack MQ = StatefulStack.rabbitmq("mq").namespace("shop");
    private static final CassandraStack RING =
            StatefulStack.cassandra("ring").namespace("shop").initialReplicas(3);
    private static final String MOVE = "statefulstack_replicas";
    private static final String HOST_ID = "0c1b2a39-0000-4000-8000-00000000000";

    private SimulatedCluster cluster;
    private Procedure procedure;

    private void start(AnyStack before, AnyStack after, String... risks) {
        procedure = Procedure.apply("", before.yaml(), after.yaml(), risks);
        cluster = procedure.start();
    }

    private void kill(String pod) {
        cluster.servers.down.add(pod);
        cluster.controllers.tick();
    }

    /** Runs the procedure while the servers give other answers; null stands for the usual one. */
    private String runWith(Function<String, String> answers) {
        Kube kube = (timeout, input, words) -> {
            String answer = answers.apply(String.join(" ", words));
            return answer == null ? cluster.run(timeout, input, words) : SimulatedCluster.ok(answer);
        };
        return procedure.run(kube, cluster).output();
    }

    static Stream<Arguments> systems() {
        var kafka = StatefulStack.kafka("kafka").namespace("shop").replicas(3);
        var db = StatefulStack.postgresql("db").namespace("shop");
        var cache = StatefulStack.valkey("cache").namespace("shop").replicas(3);
        var zk = StatefulStack.zookeeper("zk").namespace("shop").allow("quorum-even", "a test");
        var etcd = StatefulStack.etcd("etcd").namespace("shop").bootstrapped().allow("quorum-even", "a test");
        var search = StatefulStack.elasticsearch("search")
                .namespace("shop")
                .insecure()
                .initialReplicas(3)
                .bootstrapped();
        return Stream.of(
                arguments("kafka-broker-101", kafka.moreBrokers(2), kafka.moreBrokers(1)),
                arguments("db-3", db.replicas(5), db),
                arguments("mq-3", MQ.replicas(5), MQ),
                arguments("mq-4", MQ.replicas(5), MQ),
                arguments("cache-4", cache.replicas(5), cache),
                arguments("ring-3", RING.replicas(5), RING.replicas(3)),
                arguments("search-4", search.replicas(5), search.replicas(3)),
                arguments("zk-4", zk.replicas(5), zk.replicas(4)),
                arguments("etcd-4", etcd.replicas(5), etcd.replicas(4)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("systems")
    void aDeadMemberIsRemoved(String pod, AnyStack before, AnyStack after) {
        start(before, after);
        kill(pod);

        assertThat(runWith(command -> null)).endsWith(" applied\n");
        assertThat(cluster.store.objects).doesNotContainKey("pod/" + pod);
        assertThat(cluster.servers.done).noneMatch(command -> command.startsWith(pod + ":"));
    }

    @Test
    void aDeadMemberThatStaysStopsIt() {
        start(MQ.replicas(5), MQ);
        kill("mq-1");

        assertThat(runWith(command -> null)).contains("it would disrupt a system that is unhealthy");
        assertThat(cluster.servers.done).noneMatch(command -> command.contains("stop_app"));
    }

    @Test
    void rabbitMqForgetsADeadNodeBeforeAnotherStops() {
        start(MQ.replicas(5), MQ);
        kill("mq-3");

        assertThat(runWith(command -> null))
                .containsSubsequence(
                        "not needed: kubectl",
                        "forget_cluster_node rabbit@mq-3",
                        "exec mq-4 -c mq -- rabbitmqctl stop_app",
                        "forget_cluster_node rabbit@mq-4");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            classic\tqueue 'jobs'  | the only copy of the queue 'jobs'
            stuck\tqueue 'jobs'    | most replicas of the queue 'jobs' are on nodes that do not run
            left\t2 replicas to go | 2 replicas to go
            """)
    void noRabbitMqNodeStopsWhileItHasData(String answer, String message) {
        start(MQ.replicas(5), MQ);

        assertThat(runWith(command -> command.contains(MOVE) ? answer + "\nlisted" : null))
                .contains(message, "stopped at step");
        assertThat(cluster.servers.done).noneMatch(command -> command.contains("stop_app"));
    }

    @Test
    void aNodeThatGetsAClassicQueueBeforeItStopsIsNotForgotten() {
        start(MQ.replicas(5), MQ);

        assertThat(runWith(command -> command.contains(MOVE) && cluster.servers.membership.hasLeft("mq-4")
                        ? "classic\tqueue 'jobs'\nlisted"
                        : null))
                .contains("the only copy of the queue 'jobs'");
        assertThat(cluster.servers.done).noneMatch(command -> command.contains("forget_cluster_node"));
    }

    @Test
    void theUserCanGiveUpClassicQueues() {
        start(MQ.replicas(5), MQ, "data-lost");

        assertThat(runWith(
                        command -> command.contains("MayLoseClassic = true") ? "classic\tqueue 'jobs'\nlisted" : null))
                .endsWith(" applied\n");
    }

    @Test
    void anApplyWithoutChangesAddsMissingReplicas() {
        start(MQ, MQ);
        int[] moves = {0};

        assertThat(runWith(command -> command.contains(MOVE)
                        ? moves[0]++ == 0 ? "left\t4 replicas to go\nlisted" : "listed"
                        : command.contains("too few replicas") ? "too few replicas\t3\t1\tqueue 'jobs'\nlisted" : null))
                .containsSubsequence(
                        "shop/mq: 3 queues have too few replicas: the queue 'jobs' has 1",
                        "adding the missing replicas of shop/mq",
                        "4 replicas to go");
        assertThat(moves[0]).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "3, ring-4,        rack1, removenode " + HOST_ID + "4",
        "1, ring-4,        rack1, may have the only copy of rows in the keyspace shop",
        "3, ring-3 ring-4, rack1, may have the only copy of rows in the keyspace shop",
        "3, ring-4,        other, nodetool status shows ring-4 as DN"
    })
    void cassandraRemovesOnlyItsOwnDeadNodesWhoseRowsHaveCopies(int factor, String dead, String rack, String expected) {
        start(RING.replicas(5), RING.replicas(3));
        Stream.of(dead.split(" ")).forEach(this::kill);

        String output = runWith(command -> command.contains("describecluster")
                ? "shop -> Replication class: NetworkTopologyStrategy {dc1=" + factor + "}\nend"
                : command.endsWith("nodetool status && echo end") ? ring(dead, rack) : null);

        assertThat(output).contains(expected);
        if (expected.startsWith("removenode")) {
            assertThat(output)
                    .containsSubsequence(
                            "repair -full --force", expected, "ring-3 -c cassandra -- nodetool decommission")
                    .endsWith(" applied\n");
        } else {
            assertThat(output).doesNotContain("removenode");
            assertThat(cluster.store.objects).containsKeys("pod/ring-3", "pod/ring-4");
        }
    }

    private String ring(String dead, String rackOfDead) {
        StringBuilder status = new StringBuilder("Datacenter: dc1\n");
        for (int i = 0; i < 5; i++) {
            String pod = "ring-" + i;
            String id = HOST_ID + i;
            if (!cluster.servers.membership.hasLeft(pod)
                    && cluster.servers.done.stream().noneMatch(command -> command.contains(id))) {
                status.append("%s  %s  1 MiB  16  60.0%%  %s  %s\n"
                        .formatted(
                                dead.contains(pod) ? "DN" : "UN", pod, id, dead.contains(pod) ? rackOfDead : "rack1"));
            }
        }
        return status + "end\n";
    }
}
