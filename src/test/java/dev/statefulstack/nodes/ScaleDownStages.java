package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.SegmentStage.optional;
import static dev.statefulstack.nodes.SegmentStage.required;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.valkey.ValkeyStack;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The stages of {@link ScaleDownNodesTest}. */
final class ScaleDownStages {
    private static final String APPLY = NamespaceAdmin.MAIN + "apply --yes --prune --delete-data manifests.yaml";
    private static final String EVEN = "on the way to three";

    /** Declares queues through the pod's own node, which gets their leaders, and publishes five messages to each. */
    private static final String QUEUES = """
            Exchange = rabbit_misc:r(<<"orders">>, exchange, <<>>),
            Content = rabbit_basic:build_content(rabbit_basic:properties([{delivery_mode, 2}]), <<"x">>),
            Declare = fun(Name, Type, Arguments) ->
              {new, _} = rabbit_amqqueue:declare(rabbit_misc:r(<<"orders">>, queue, Name), true, false,
                [{<<"x-queue-type">>, longstr, Type} | Arguments], none, <<"test">>),
              [rabbit_queue_type:publish_at_most_once(Exchange, element(2, mc_amqpl:message(Exchange, Name, Content))) || _ <- lists:seq(1, 5)]
            end,
            [Declare(<<"three-", (integer_to_binary(I))/binary>>, <<"quorum">>, []) || I <- lists:seq(1, 20)],
            Declare(<<"three-stream">>, <<"stream">>, [{<<"x-initial-cluster-size">>, long, 3}]),
            Declare(<<"three-everywhere">>, <<"stream">>, []),
            Declare(<<"one-queue">>, <<"quorum">>, [{<<"x-quorum-initial-group-size">>, long, 1}]),
            Declare(<<"one-stream">>, <<"stream">>, [{<<"x-initial-cluster-size">>, long, 1}]),
            Declare(<<"classic">>, <<"classic">>, []),
            timer:sleep(3000).
            """;

    private ScaleDownStages() {}

    /** Returns the stack of the first start. */
    static ServerBase<?> first(TestedSystem system) {
        return switch (system.stack()) {
            case EtcdStack etcd -> etcd.replicas(5).allow("quorum-even", EVEN);
            case ElasticsearchStack search -> search.replicas(5);
            default -> stack(system, 5);
        };
    }

    /** Returns the stack with this number of members, once it has bootstrapped. */
    static ServerBase<?> stack(TestedSystem system, int members) {
        return switch (system.stack()) {
            case KafkaStack kafka -> members == 3 ? kafka : kafka.moreBrokers(members - 3);
            case PostgreSqlStack db -> db.replicas(members);
            case RabbitMqStack mq -> mq.replicas(members).allow("quorum-even", EVEN);
            case ValkeyStack valkey -> valkey.memory("512Mi").replicas(members);
            case CassandraStack ring -> ring.initialReplicas(3).replicas(members);
            case ElasticsearchStack search -> search.bootstrapped().replicas(members);
            case ZooKeeperStack ensemble -> ensemble.replicas(members).allow("quorum-even", EVEN);
            case EtcdStack etcd -> etcd.replicas(members).allow("quorum-even", EVEN);
            default -> throw new AssertionError(system);
        };
    }

    static List<SegmentStage> of(TestedSystem system) {
        // These remove one member in a change, so the second one is the dead one.
        boolean isStepwise = system.isOneOf(TestedSystem.ETCD, TestedSystem.ZOOKEEPER);
        List<SegmentStage> stages = new ArrayList<>();
        stages.add(required("data on the members that leave", ScaleDownStages::placeData));
        stages.add(required(isStepwise ? "five members to four" : "five members to three", run -> {
                    scale(run, isStepwise ? 4 : 3);
                    checkData(run);
                })
                // An etcd member exits when it is removed.
                .restarting(system == TestedSystem.ETCD ? "db-4/db" : ""));
        if (system == TestedSystem.RABBITMQ) {
            stages.add(optional("missing replicas", ScaleDownStages::restoreReplicas));
        }
        stages.add(optional("a dead member", run -> {
                    if (!isStepwise) {
                        scale(run, 4);
                    }
                    removeDead(run);
                })
                .within(system == TestedSystem.ZOOKEEPER ? Budget.NO_SPARE_MEMBER : Budget.FAILURE)
                .restarting(fourth(system) + "/.*"));
        if (system == TestedSystem.RABBITMQ) {
            stages.add(optional("a member that never starts", ScaleDownStages::revertScaleUp));
            stages.add(optional("three members to one", run -> {
                        scale(run, 1);
                        checkQueues(run, 1);
                        run.shell("rabbitmq-streams restart_stream -p orders three-stream");
                    })
                    .within(Budget.NO_SPARE_MEMBER));
        }
        return stages;
    }

    private static String fourth(TestedSystem system) {
        return system == TestedSystem.KAFKA ? "db-broker-100" : "db-3";
    }

    private static void scale(RunningStack run, int members) {
        run.declare(stack(run.system, members), Environment::secure);
        run.logged(APPLY);
    }

    /** Where every member has all data, the primary has the newest. */
    private static void placeData(RunningStack run) {
        switch (run.system) {
            case KAFKA ->
                run.shell("bash -c 'kafka-topics.sh --create --topic single --replica-assignment 100,101"
                        + " --config min.insync.replicas=1 && seq 100 | kafka-console-producer.sh --topic single'");
            case RABBITMQ -> {
                run.scenario.kubectl("exec db-3 -c db -- rabbitmqctl eval '" + QUEUES + "'");
                run.declare(stack(run.system, 3), Environment::secure);
                new DataMoves(run).refuses(APPLY, "the only copy of the queue 'classic' in vhost 'orders'");
                run.shell("rabbitmqctl delete_queue -p orders classic");
            }
            case CASSANDRA ->
                run.shell(
                        "cqlsh -e \"CREATE KEYSPACE single WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1};"
                                + " CREATE TABLE single.numbers (n int PRIMARY KEY);"
                                + IntStream.range(0, 100)
                                        .mapToObj(" INSERT INTO single.numbers (n) VALUES (%d);"::formatted)
                                        .collect(Collectors.joining())
                                + "\"");
            case ELASTICSEARCH -> {
                run.shell(
                        "es /single -XPUT -d '{\"settings\": {\"number_of_shards\": 10, \"number_of_replicas\": 0}}'");
                run.shell("es '/single/_bulk?refresh' -d '" + "{\"index\": {}}\n{}\n".repeat(100) + "'");
            }
            case POSTGRESQL, ETCD -> run.logged(run.commandLine("switchover db --to db-4"));
            case VALKEY -> {
                // Sentinel prefers a lower number.
                run.scenario.kubectl(
                        "exec db-4 -c db -- sh -c '. /etc/valkey/lib.sh; ask 127.0.0.1 6379 config set replica-priority 1'");
                run.scenario.eventually("db-4 is the primary", () -> {
                    run.logged(run.commandLine("switchover db"));
                    assertThat(run.shell("printenv POD_NAME")).contains("db-4");
                });
            }
            // The server with the highest ID has won the first election, and no command moves the leader.
            case ZOOKEEPER -> {}
        }
    }

    /** The application checks its own writes after each stage. */
    private static void checkData(RunningStack run) {
        switch (run.system) {
            case KAFKA ->
                assertThat(run.shell("kafka-console-consumer.sh --topic single --from-beginning --max-messages 100"
                                + " --timeout-ms 60000 2>&1"))
                        .contains("a total of 100 messages");
            case RABBITMQ -> checkQueues(run, 3);
            case CASSANDRA ->
                assertThat(run.shell("cqlsh -e 'SELECT n FROM single.numbers'")).contains("(100 rows)");
            case ELASTICSEARCH -> assertThat(run.shell("es /single/_count")).contains("\"count\":100,");
            case POSTGRESQL, VALKEY, ZOOKEEPER, ETCD -> {}
        }
    }

    private static void checkQueues(RunningStack run, int nodes) {
        run.scenario.eventually("each queue has its messages and its replicas", () -> {
            List<String> queues = run.shell("rabbitmqctl -q list_queues -p orders name messages members")
                    .lines()
                    .filter(queue -> queue.matches("(one|three)-.*"))
                    .toList();
            assertThat(queues).hasSize(24).allSatisfy(queue -> {
                assertThat(queue).containsPattern("^\\S+\\t5\\t").doesNotContain("@db-3", "@db-4");
                assertThat(queue.split("@").length - 1)
                        .as(queue)
                        .isGreaterThanOrEqualTo(queue.startsWith("one") ? 1 : nodes);
            });
        });
    }

    /** Leaves queues as the scale-down of 0.3.0 did. */
    private static void restoreReplicas(RunningStack run) {
        run.shell("rabbitmq-queues delete_member -p orders three-1" + node(run, 1));
        run.shell("rabbitmq-queues delete_member -p orders three-1" + node(run, 2));
        run.shell("rabbitmq-streams delete_replica -p orders three-stream" + node(run, 2));
        String status = NamespaceAdmin.MAIN + "status -n " + run.scenario.namespace;
        run.scenario.eventually(
                "status reports them",
                () -> assertThat(run.scenario.run(status).out())
                        .contains("2 queues have too few replicas: the queue 'three-1' in vhost 'orders' has 1"));

        assertThat(run.logged(APPLY)).contains("adding the missing replicas");
        checkQueues(run, 3);
        run.logged(status);
    }

    private static String node(RunningStack run, int ordinal) {
        return " rabbit@db-" + ordinal + ".db-headless." + run.scenario.namespace + ".svc.cluster.local";
    }

    private static void removeDead(RunningStack run) {
        String pod = fourth(run.system);
        // Its data must have other copies.
        switch (run.system) {
            case KAFKA -> run.shell("kafka-topics.sh --delete --topic single");
            // The scale-up has given it a second replica, and one of two is no majority.
            case RABBITMQ -> run.shell("rabbitmq-queues delete_member -p orders one-queue" + node(run, 3));
            case CASSANDRA -> run.shell("cqlsh -e 'DROP KEYSPACE single'");
            case ELASTICSEARCH -> run.shell("es /single -XDELETE");
            default -> {}
        }
        run.scenario.kubectl("set image pod/" + pod + " '*=localhost/missing:1'");
        run.scenario.kubectl("wait pod/" + pod + " --for=condition=Ready=false --timeout=5m");
        scale(run, 3);
        assertThat(run.scenario.kubectl("get pods -o name")).doesNotContain("pod/" + pod + "\n");
    }

    private static void revertScaleUp(RunningStack run) {
        run.scenario.kubectl("create quota three --hard=persistentvolumeclaims=3");
        run.scenario.kubectl("scale statefulset db --replicas=4");
        run.logged(APPLY);
        run.scenario.kubectl("delete quota three");
        checkQueues(run, 3);
    }
}
