package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.nodes.Protocol.Session;
import dev.statefulstack.plan.BitnamiRelease;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A cluster with the names, directories, users and settings of a Bitnami chart migrates to a stack and back, while a client writes.
 * These tests mostly wait, so they can run together: set {@code junit.jupiter.execution.parallel.enabled}.
 */
@Tag("extended")
@Execution(ExecutionMode.CONCURRENT)
@SuppressWarnings("ReturnValueIgnored") // only a read needs the answer
class TakeOverNodesTest {
    private static final String CLIENT = "test/client:1";

    /** The version rises from 3.9 too. The feature levels stay, so the rollback works. */
    @Test
    void kafka() throws Exception {
        try (ChartMigration run = new ChartMigration("kafka", CLIENT)) {
            Client client = run.start(List.of(
                    "client",
                    "kafka",
                    "security.protocol=SASL_PLAINTEXT",
                    "sasl.mechanism=PLAIN",
                    "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required"
                            + " username=\"user1\" password=\"clientPassword\";"));
            String address = run.host() + ":9092";
            run.cutOverAndRollBack(
                    StatefulStack.kafka("kafka")
                            .image("apache/kafka:4.4.0")
                            .takesOver(BitnamiRelease.named("kafka"))
                            .cpu(ChartMigration.CPU)
                            .memory("1Gi"),
                    new Session(
                            () -> {
                                // A request that has timed out may still have created it.
                                try {
                                    client.ask("create", address, "orders");
                                } catch (AssertionError e) {
                                    assertThat(e).hasMessageContaining("TopicExistsException");
                                }
                            },
                            number -> client.ask("put", address, "orders", number),
                            () -> client.ask("all", address, "orders")),
                    () -> assertThat(client.ask("in-sync", address, "orders")).isEqualTo("3/3"));
        }
    }

    @Test
    void zookeeper() throws Exception {
        try (ChartMigration run = new ChartMigration("zookeeper", Protocol.ZOOKEEPER.image())) {
            run.cutOverAndRollBack(
                    StatefulStack.zookeeper("zookeeper")
                            .image("zookeeper:3.9.7")
                            .takesOver(BitnamiRelease.named("zookeeper"))
                            .cpu(ChartMigration.CPU)
                            .memory("512Mi"),
                    run.connect(Protocol.ZOOKEEPER, "ADDRESS", run.host() + ":2181"),
                    () -> assertThat(
                                    run.scenario.type(
                                            "for i in 0 1 2; do kubectl -n production exec zookeeper-$i --"
                                                    + " bash -c 'exec 3<>/dev/tcp/127.0.0.1/2181; echo mntr >&3; cat <&3' || true; done"))
                            .contains("zk_synced_followers\t2"));
        }
    }

    @Test
    void etcd() throws Exception {
        try (ChartMigration run = new ChartMigration("etcd", CLIENT)) {
            String endpoints = String.join(
                    ",",
                    IntStream.range(0, 3)
                            .mapToObj(i -> run.host("etcd-" + i + ".etcd-headless") + ":2379")
                            .toList());
            run.cutOverAndRollBack(
                    StatefulStack.etcd("etcd")
                            .image("quay.io/coreos/etcd:v3.6.17")
                            .takesOver(BitnamiRelease.named("etcd"))
                            .cpu(ChartMigration.CPU),
                    run.connect(Protocol.ETCD, "URL", "http://" + run.host() + ":2379"),
                    () -> assertThat(run.scenario
                                    .type("kubectl -n production exec etcd-0 -- etcdctl endpoint status -w fields"
                                            + " --endpoints " + endpoints + " | grep '\"Leader\"'")
                                    .lines()
                                    .distinct())
                            .singleElement()
                            .asString()
                            .doesNotEndWith(" 0"));
        }
    }

    @Test
    void rabbitmq() throws Exception {
        try (ChartMigration run = new ChartMigration("rabbitmq", CLIENT)) {
            Client client = run.start(List.of("client", "amqp"));
            String uri = "amqp://user:aPassword@" + run.host();
            run.cutOverAndRollBack(
                    StatefulStack.rabbitmq("rabbitmq")
                            .image("rabbitmq:4.3.8-management")
                            .takesOver(BitnamiRelease.named("rabbitmq"))
                            .cpu(ChartMigration.CPU),
                    new Session(
                            () -> client.ask("declare", uri, "orders"),
                            number -> client.ask("write", uri, "orders", number),
                            () -> client.ask("all", uri, "orders")),
                    () -> assertThat(run.scenario.type(
                                    "kubectl -n production exec rabbitmq-0 -- rabbitmqctl list_queues name online"))
                            .containsPattern("orders\\s+\\[(rabbit@[^,]+,?\\s*){3}]"));
        }
    }

    @Test
    void elasticsearch() throws Exception {
        try (ChartMigration run = new ChartMigration("elasticsearch", CLIENT)) {
            Client client = run.start(List.of("client", "http"));
            String url = "http://" + run.host() + ":9200";
            run.cutOverAndRollBack(
                    StatefulStack.elasticsearch("elasticsearch")
                            .image("docker.elastic.co/elasticsearch/elasticsearch:8.19.20")
                            .takesOver(BitnamiRelease.named("elasticsearch"))
                            .insecure()
                            .cpu(ChartMigration.CPU)
                            .memory("1Gi"),
                    run.connect(Protocol.ELASTICSEARCH, "URL", url),
                    () -> assertThat(client.ask("GET", url + "/_cat/health?h=status,node.total"))
                            .containsPattern("green +3"));
        }
    }

    @Test
    void cassandra() throws Exception {
        try (ChartMigration run = new ChartMigration("cassandra", CLIENT)) {
            Client client = run.start(List.of("client", "cassandra"));
            UnaryOperator<String> query =
                    cql -> client.ask("query-in-session", run.host(), "datacenter1", "QUORUM", cql);
            String copies = " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}";
            String nodetool = "kubectl -n production exec cassandra-0 -- nodetool ";
            run.cutOverAndRollBack(
                    StatefulStack.cassandra("cassandra")
                            .image("cassandra:5.0.7")
                            .takesOver(BitnamiRelease.named("cassandra"))
                            .cpu(ChartMigration.CPU)
                            .memory("2Gi")
                            .heap("512Mi"),
                    new Session(
                            () -> {
                                // As the page says. Otherwise, logins fail while the one node with the users restarts.
                                query.apply("ALTER KEYSPACE system_auth" + copies);
                                run.scenario.type(nodetool + "repair --full system_auth");
                                query.apply("CREATE KEYSPACE IF NOT EXISTS shop" + copies);
                                query.apply("CREATE TABLE IF NOT EXISTS shop.orders (id int PRIMARY KEY)");
                            },
                            number -> query.apply("INSERT INTO shop.orders (id) VALUES (" + number + ")"),
                            () -> query.apply("SELECT id FROM shop.orders")),
                    () -> assertThat(run.scenario
                                    .type(nodetool + "status")
                                    .lines()
                                    .filter(line -> line.matches("[UD][NLJM] .*")))
                            .hasSize(3)
                            .allMatch(line -> line.startsWith("UN")));
        }
    }
}
