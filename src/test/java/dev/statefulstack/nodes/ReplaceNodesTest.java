package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.valkey.ValkeyStack;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code replace} and another StorageClass on secure stacks, with kills. No acknowledged write is lost. */
@Tag("release")
class ReplaceNodesTest {
    @Test
    void etcd() throws IOException {
        EtcdStack db = StatefulStack.etcd("db");
        try (MovingRun moving = new MovingRun("etcd", Protocol.ETCD, db)) {
            moving.run.stage("refusals", () -> {
                moving.refusesToReplace("db-0", ".bootstrapped()");
                String apply = SecuringRun.MAIN + "apply --yes --delete-data manifests.yaml";
                moving.run.manifests(db.bootstrapped().storage("2Gi", "fats"), Environment::secure);
                moving.refuses(apply, "no StorageClass fats", "fast, standard");
            });
            moving.moveTo(db.bootstrapped().storage("2Gi", "fast"));
            moving.run.stage("replace", () -> moving.replace("db-0", true));
            moving.run.finish();
        }
    }

    @Test
    void postgresql() throws IOException {
        PostgreSqlStack db = StatefulStack.postgresql("db").memory("512Mi").synchronousReplication();
        try (MovingRun moving = new MovingRun("postgresql", Protocol.POSTGRESQL, db)) {
            moving.moveTo(db.storage("2Gi", "fast"));
            moving.run.stage("a lost disk", () -> {
                moving.loseDisk("db-1");
                moving.replace("db-1", false);
            });
            moving.run.finish();
        }
    }

    @Test
    void valkey() throws IOException {
        ValkeyStack db = StatefulStack.valkey("db").replicas(3).memory("512Mi");
        try (MovingRun moving = new MovingRun("valkey", Protocol.VALKEY, db)) {
            moving.moveTo(db.storage("2Gi", "fast"));
            moving.run.stage("replace", () -> {
                moving.replace("db-sentinel-0", false);
                String primary = moving.shell("printenv POD_NAME").strip();
                assertThat(moving.replace(primary, false)).containsSubsequence("is the primary", "delete pvc");
            });
            moving.run.finish();
        }
    }

    @Test
    void zookeeper() throws IOException {
        try (MovingRun moving = new MovingRun(
                "zookeeper", Protocol.ZOOKEEPER, StatefulStack.zookeeper("db").memory("1Gi"))) {
            moving.run.stage("replace", () -> moving.replace("db-2", true));
            moving.run.finish();
        }
    }

    @Test
    void rabbitmq() throws IOException {
        try (MovingRun moving = new MovingRun(
                "rabbitmq",
                Protocol.RABBITMQ,
                StatefulStack.rabbitmq("db").replicas(3).memory("1Gi"))) {
            String rabbitmqctl = "exec db-0 -c db -- rabbitmqctl ";
            moving.run.stage("a classic queue", () -> {
                moving.run.kubectl(
                        rabbitmqctl
                                + "eval '[rabbit_amqqueue:declare({resource, <<\"orders\">>, queue, Type}, true, false,"
                                + " [{<<\"x-queue-type\">>, longstr, Type}], none, <<\"test\">>) || Type <- [<<\"classic\">>, <<\"stream\">>]].'");
                moving.refusesToReplace("db-0", "no other member has: the queue 'classic' in vhost 'orders'\n");
                moving.run.kubectl(rabbitmqctl + "delete_queue -p orders classic");
            });
            moving.run.stage("replace", () -> {
                moving.replace("db-0", false);
                moving.run.eventually("db-0 has its replicas, and its member of the stream coordinator", () -> {
                    assertThat(moving.shell("rabbitmq-queues quorum_status -p orders numbers"))
                            .containsPattern("db-0.*(follower|leader)");
                    assertThat(moving.shell("rabbitmq-streams stream_status -p orders stream"))
                            .containsPattern("(replica|writer).*db-0");
                });
            });
            moving.run.finish();
        }
    }

    @Test
    void elasticsearch() throws IOException {
        try (MovingRun moving = new MovingRun(
                "elasticsearch",
                Protocol.ELASTICSEARCH,
                StatefulStack.elasticsearch("db").memory("2Gi"))) {
            moving.run.stage("an index without replicas", () -> {
                moving.shell(
                        "es /single -XPUT -d '{\"settings\": {\"number_of_replicas\": 0, \"routing.allocation.require._name\": \"db-0\"}}'");
                moving.refusesToReplace("db-0", "no other member has: the index single\n");
                moving.shell("es /single -XDELETE");
            });
            moving.run.stage("replace", () -> moving.replace("db-0", false));
            moving.run.finish();
        }
    }

    @Test
    void cassandra() throws IOException {
        try (MovingRun moving = new MovingRun(
                "cassandra",
                Protocol.CASSANDRA,
                StatefulStack.cassandra("db").replicas(3).memory("2Gi"))) {
            moving.run.stage("a keyspace with one replica", () -> {
                moving.shell(
                        "cqlsh -e \"CREATE KEYSPACE IF NOT EXISTS single WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1}\"");
                moving.refusesToReplace("db-0", "no other member has: the keyspace single\n");
                moving.shell("cqlsh -e 'DROP KEYSPACE single'");
            });
            moving.run.stage("replace", () -> moving.replace("db-0", false));
            moving.run.finish();
        }
    }

    /** The application's topic begins with one replica, and the brokers' minimum of two. */
    @Test
    void kafka() throws IOException {
        KafkaStack db = StatefulStack.kafka("db")
                .replicas(3)
                .memory("1Gi")
                .allow("kafka-topic-without-spare-replica", "the trap that this test is about");
        KafkaStack replicated = db.topic("orders", 4, 3);
        try (MovingRun moving = new MovingRun("kafka", Protocol.KAFKA, db.topic("orders", 4, 1))) {
            SecuringRun run = moving.run;
            run.stage(
                    "a topic with one replica",
                    () -> moving.refusesToReplace("db-0", "no other member has: the topic orders\n"));
            run.manifests(replicated, Environment::secure);
            run.stage("a higher replication factor", () -> {
                moving.shell(
                        "kafka-configs.sh --alter --broker 1 --add-config leader.replication.throttled.rate=777000000");
                assertThat(moving.apply("", "reassigning")).contains("earlier run", "removed the throttle");
                assertThat(moving.shell("kafka-topics.sh --describe --topic orders"))
                        .contains("ReplicationFactor: 3", "min.insync.replicas=2")
                        .doesNotContain("throttled");
                assertThat(moving.shell("kafka-configs.sh --describe --entity-type brokers")
                                .lines()
                                .filter(line -> line.contains("throttled")))
                        .singleElement()
                        .asString()
                        .contains("=777000000");
                moving.refuses(moving.verb("rebalance db --factor orders=1"), "would silently lower");
            });
            run.manifests(replicated.moreBrokers(1), Environment::secure);
            run.stage("one more broker", () -> {
                moving.shell(
                        "bash -c 'kafka-topics.sh --create --if-not-exists --topic ballast --partitions 8 && head -c 30M /dev/urandom | base64 -w 9000 | kafka-console-producer.sh --topic ballast'");
                run.type(Applies.killed(
                        SecuringRun.MAIN + "apply --yes --prune --throttle 100Ki manifests.yaml", "MiB remaining"));
                moving.apply("");
                assertThat(moving.shell("kafka-topics.sh --describe"))
                        .contains("Leader: 100")
                        .doesNotContain("throttled");
            });
            run.manifests(replicated, Environment::secure);
            run.stage("one broker fewer", () -> {
                moving.apply("", "reassigning");
                assertThat(moving.shell("kafka-topics.sh --describe"))
                        .doesNotContainPattern("Replicas: [\\d,]*100|throttled");
            });
            run.stage("replace", () -> moving.replace("db-0", true));
            run.finish();
        }
    }
}
