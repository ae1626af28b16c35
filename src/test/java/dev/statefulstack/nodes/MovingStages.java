package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.SegmentStage.optional;
import static dev.statefulstack.nodes.SegmentStage.required;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.util.ArrayList;
import java.util.List;

/** The stages of {@link MovingDataNodesTest}. */
final class MovingStages {
    private static final KafkaStack BROKERS = StatefulStack.kafka("db")
            .replicas(3)
            .memory("1Gi")
            .storage("20Gi")
            .allow("kafka-topic-without-spare-replica", "the trap that this test is about");
    private static final KafkaStack REPLICATED = BROKERS.topic("orders", 4, 3);

    private MovingStages() {}

    /** Returns the stack of the first start. Kafka's topic has one replica, and the brokers' minimum of two. */
    static ServerBase<?> first(TestedSystem system) {
        return system == TestedSystem.KAFKA
                ? BROKERS.topic("orders", 4, 1)
                : stack(system).storage("20Gi");
    }

    /** Returns the stack whose volumes change. */
    static ServerBase<?> stack(TestedSystem system) {
        return switch (system) {
            case KAFKA -> REPLICATED;
            case VALKEY -> system.stack().memory("512Mi");
            default -> system.stack();
        };
    }

    static List<SegmentStage> of(TestedSystem system) {
        List<SegmentStage> stages = new ArrayList<>(ownStages(system));
        stages.add(required("larger volumes", run -> new DataMoves(run).expand(stack(system), 3)));
        // An etcd member exits when it is removed.
        stages.add(required("another StorageClass", MovingStages::changeStorageClass)
                .restarting(system == TestedSystem.ETCD ? "db-[012]/db" : ""));
        stages.add(replacement(system));
        return stages;
    }

    private static List<SegmentStage> ownStages(TestedSystem system) {
        return switch (system) {
            case KAFKA ->
                List.of(
                        optional(
                                "a topic with one replica",
                                run -> new DataMoves(run)
                                        .refusesToReplace("db-0", "no other member has: the topic orders\n")),
                        required("a higher replication factor", MovingStages::raiseReplicationFactor),
                        required("one more broker", MovingStages::addBroker),
                        required("one broker fewer", MovingStages::removeBroker));
            case RABBITMQ -> List.of(required("a classic queue", MovingStages::refuseClassicQueue));
            case CASSANDRA -> List.of(optional("a keyspace with one replica", MovingStages::refuseSingleKeyspace));
            case ELASTICSEARCH -> List.of(optional("an index without replicas", MovingStages::refuseSingleIndex));
            case ETCD -> List.of(optional("refusals", MovingStages::refuseMistakes));
            case POSTGRESQL, VALKEY, ZOOKEEPER -> List.of();
        };
    }

    private static SegmentStage replacement(TestedSystem system) {
        return switch (system) {
            case KAFKA -> replace("replace", "db-0", true);
            case ETCD -> replace("replace", "db-0", true).restarting("db-0/db");
            case ZOOKEEPER -> replace("replace", "db-2", true);
            case CASSANDRA, ELASTICSEARCH -> replace("replace", "db-0", false);
            case RABBITMQ -> optional("replace", MovingStages::replaceWithStream);
            case VALKEY -> optional("replace", MovingStages::replaceSentinelAndPrimary);
            case POSTGRESQL ->
                optional("a lost disk", MovingStages::replaceLostDisk).within(Budget.FAILURE);
        };
    }

    /** @param isHeld whether {@code replace} keeps the new pod from starting at first */
    static SegmentStage replace(String name, String pod, boolean isHeld) {
        return optional(name, run -> new DataMoves(run).replace(pod, isHeld));
    }

    /** Three systems also get smaller volumes. */
    private static void changeStorageClass(RunningStack run) {
        boolean shrinks = run.system.isOneOf(TestedSystem.ETCD, TestedSystem.POSTGRESQL, TestedSystem.VALKEY);
        new DataMoves(run).moveTo(stack(run.system), shrinks ? "2Gi" : "30Gi");
    }

    private static void refuseMistakes(RunningStack run) {
        DataMoves moves = new DataMoves(run);
        String apply = NamespaceAdmin.MAIN + "apply --yes --delete-data manifests.yaml";
        run.declare(stack(run.system).storage("2Gi", "fats"), Environment::secure);
        moves.refuses(apply, "no StorageClass fats", "fast, standard");
    }

    /** Leaves a stream, which the later stages must keep. */
    private static void refuseClassicQueue(RunningStack run) {
        DataMoves moves = new DataMoves(run);
        String rabbitmqctl = "exec db-0 -c db -- rabbitmqctl ";
        run.scenario.kubectl(
                rabbitmqctl
                        + "eval '[rabbit_amqqueue:declare({resource, <<\"orders\">>, queue, Type}, true, false,"
                        + " [{<<\"x-queue-type\">>, longstr, Type}], none, <<\"test\">>) || Type <- [<<\"classic\">>, <<\"stream\">>]].'");
        moves.refusesToReplace("db-0", "no other member has: the queue 'classic' in vhost 'orders'\n");
        run.scenario.kubectl(rabbitmqctl + "delete_queue -p orders classic");
    }

    private static void refuseSingleKeyspace(RunningStack run) {
        DataMoves moves = new DataMoves(run);
        run.shell(
                "cqlsh -e \"CREATE KEYSPACE IF NOT EXISTS single WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1}\"");
        moves.refusesToReplace("db-0", "no other member has: the keyspace single\n");
        run.shell("cqlsh -e 'DROP KEYSPACE single'");
    }

    private static void refuseSingleIndex(RunningStack run) {
        DataMoves moves = new DataMoves(run);
        run.shell(
                "es /single -XPUT -d '{\"settings\": {\"number_of_replicas\": 0, \"routing.allocation.require._name\": \"db-0\"}}'");
        moves.refusesToReplace("db-0", "no other member has: the index single\n");
        run.shell("es /single -XDELETE");
    }

    private static void raiseReplicationFactor(RunningStack run) {
        DataMoves moves = new DataMoves(run);
        run.declare(REPLICATED, Environment::secure);
        run.shell("kafka-configs.sh --alter --broker 1 --add-config leader.replication.throttled.rate=777000000");
        assertThat(moves.apply("", "reassigning")).contains("earlier run", "removed the throttle");
        assertThat(run.shell("kafka-topics.sh --describe --topic orders"))
                .contains("ReplicationFactor: 3", "min.insync.replicas=2")
                .doesNotContain("throttled");
        assertThat(run.shell("kafka-configs.sh --describe --entity-type brokers")
                        .lines()
                        .filter(line -> line.contains("throttled")))
                .singleElement()
                .asString()
                .contains("=777000000");
        moves.refuses(run.commandLine("rebalance db --factor orders=1"), "would silently lower");
    }

    private static void addBroker(RunningStack run) {
        DataMoves moves = new DataMoves(run);
        run.declare(REPLICATED.moreBrokers(1), Environment::secure);
        run.shell(
                "bash -c 'kafka-topics.sh --create --if-not-exists --topic ballast --partitions 8 && head -c 150M /dev/urandom | base64 -w 9000 | kafka-console-producer.sh --topic ballast'");
        // The batch must outlast the killed run's lock. That takes ballast, because a much lower rate delays writes:
        // a follower without a known lag is throttled even in the ISR (shouldFollowerThrottle in Kafka's source).
        run.scenario.type(Applies.killed(
                NamespaceAdmin.MAIN + "apply --yes --prune --throttle 2Mi manifests.yaml", "MiB remaining"));
        moves.apply("");
        assertThat(run.shell("kafka-topics.sh --describe"))
                .contains("Leader: 100")
                .doesNotContain("throttled");
    }

    private static void removeBroker(RunningStack run) {
        DataMoves moves = new DataMoves(run);
        run.declare(REPLICATED, Environment::secure);
        moves.apply("", "reassigning");
        assertThat(run.shell("kafka-topics.sh --describe")).doesNotContainPattern("Replicas: [\\d,]*100|throttled");
    }

    private static void replaceWithStream(RunningStack run) {
        DataMoves moves = new DataMoves(run);
        moves.replace("db-0", false);
        run.scenario.eventually("db-0 has its replicas, and its member of the stream coordinator", () -> {
            assertThat(run.shell("rabbitmq-queues quorum_status -p orders numbers"))
                    .containsPattern("db-0.*(follower|leader)");
            assertThat(run.shell("rabbitmq-streams stream_status -p orders stream"))
                    .containsPattern("(replica|writer).*db-0");
        });
    }

    private static void replaceSentinelAndPrimary(RunningStack run) {
        DataMoves moves = new DataMoves(run);
        moves.replace("db-sentinel-0", false);
        String primary = run.shell("printenv POD_NAME").strip();
        assertThat(moves.replace(primary, false)).containsSubsequence("is the primary", "delete pvc");
    }

    private static void replaceLostDisk(RunningStack run) {
        DataMoves moves = new DataMoves(run);
        moves.loseDisk("db-1");
        moves.replace("db-1", false);
    }
}
