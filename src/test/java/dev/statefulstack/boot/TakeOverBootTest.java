package dev.statefulstack.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.BitnamiRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A cluster with the names, folders, users and settings of Bitnami's charts becomes one of a stack, pod by pod, while a
 * client writes; and goes back the same way.
 */
class TakeOverBootTest {
    private static final String NAMESPACE = "production";

    private static String chart(String name) throws IOException {
        return Files.readString(Path.of("src/test/charts", name, "templates/release.yaml"))
                .replace("docker.io/bitnami/", "docker.elastic.co/elasticsearch/");
    }

    @Test
    @Tag("release")
    void zooKeeper() throws IOException {
        String stack = StatefulStack.zookeeper("zookeeper")
                .namespace(NAMESPACE)
                .takesOver(BitnamiRelease.named("zookeeper"))
                .image("zookeeper:3.9.7")
                .memory("512Mi")
                .env("ZK_SERVER_HEAP", "128")
                .yaml();
        moves(
                "zookeeper",
                "zookeeper",
                stack,
                "zookeeper",
                (cluster, client) -> new ZooKeeperBootTest.ZooKeeper(client));
    }

    @Test
    @Tag("release")
    void etcd() throws IOException {
        EtcdBootTest.theServerIsInstalled();
        String stack = StatefulStack.etcd("etcd")
                .namespace(NAMESPACE)
                .takesOver(BitnamiRelease.named("etcd"))
                .image("quay.io/coreos/etcd:v3.6.17")
                .yaml();
        moves(
                "etcd",
                "etcd",
                EtcdBootTest.withOldProbes(stack),
                "http",
                (cluster, client) -> new EtcdBootTest.Etcd(client));
    }

    @Test
    @Tag("release")
    void rabbitMq() throws IOException {
        RabbitMqBootTest.theServerIsInstalled();
        String stack = StatefulStack.rabbitmq("rabbitmq")
                .namespace(NAMESPACE)
                .image("rabbitmq:3.10.8-management")
                .takesOver(BitnamiRelease.named("rabbitmq"))
                .yaml();
        moves(
                "rabbitmq",
                "rabbitmq",
                withSecrets(chart("rabbitmq"), stack),
                "amqp",
                (cluster, client) -> RabbitMqBootTest.orders(
                        cluster, client, "amqp://user:aPassword@rabbitmq.production.svc.cluster.local"));
    }

    @Test
    @Tag("release")
    void elasticsearch() throws IOException {
        String stack = StatefulStack.elasticsearch("elasticsearch")
                .namespace(NAMESPACE)
                .image("docker.elastic.co/elasticsearch/elasticsearch:8.19.20")
                .takesOver(BitnamiRelease.named("elasticsearch"))
                .insecure()
                .memory("1Gi")
                .yaml();
        moves("elasticsearch", "elasticsearch-master", stack, "http", (cluster, client) -> new Elasticsearch(client));
    }

    @Test
    @Tag("release")
    void cassandra() throws IOException {
        String stack = StatefulStack.cassandra("cassandra")
                .namespace(NAMESPACE)
                .image("cassandra:5.0.7")
                .takesOver(BitnamiRelease.named("cassandra"))
                .memory("2Gi")
                .heap("512Mi")
                .yaml();
        moves("cassandra", "cassandra", stack, "cassandra", Cassandra::new);
    }

    /** The version goes up too, and the feature levels stay, so the old version can go on. */
    @Test
    void kafka() throws IOException {
        String stack = StatefulStack.kafka("kafka")
                .namespace(NAMESPACE)
                .image("apache/kafka:4.4.0")
                .takesOver(BitnamiRelease.named("kafka"))
                .memory("1Gi")
                .yaml();
        String headless = "kafka-controller-headless";
        try (Cluster cluster = new Cluster("take-over-kafka")) {
            cluster.apply(chart("kafka"));
            KafkaProof proof = new KafkaProof(
                    cluster,
                    cluster.client(
                            "kafka",
                            "security.protocol=SASL_PLAINTEXT",
                            "sasl.mechanism=PLAIN",
                            "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required"
                                    + " username=\"user1\" password=\"clientPassword\";"),
                    "kafka-controller",
                    KafkaProof.members("kafka-controller", headless, 0, 3, 9093),
                    KafkaProof.members("kafka-controller", headless, 0, 3, 9092));
            proof.formed();
            cluster.apply(withSecrets(chart("kafka"), stack));
            proof.aRollingRestartLosesNothing("kafka-controller");
            cluster.apply(chart("kafka"));
            proof.aRollingRestartLosesNothing("kafka-controller");
        }
    }

    /** The Secrets of the release stay in the cluster, and the stack's manifests do not have them. */
    private static String withSecrets(String chart, String stack) {
        return chart.substring(0, chart.indexOf("---\napiVersion: v1\nkind: Service\n")) + "---\n" + stack;
    }

    private static void moves(
            String chart, String set, String stack, String kind, BiFunction<Cluster, Client, Scene.Store> stores)
            throws IOException {
        try (Cluster cluster = new Cluster("take-over-" + chart)) {
            cluster.apply(chart(chart));
            cluster.awaitReady(Await.LONG);
            Scene.Store store = stores.apply(cluster, cluster.client(kind));
            store.allAgree();
            store.write(1);
            int next = 2;
            for (String manifests : List.of(stack, chart(chart))) {
                Scene.Store second = stores.apply(cluster, cluster.client(kind));
                cluster.apply(manifests);
                Writer writer = new Writer(next, second::write);
                cluster.rollingRestart(set, Await.LONG);
                Set<Integer> acknowledged = writer.stop();
                Scene.Store after = stores.apply(cluster, cluster.client(kind));
                after.allAgree();
                after.read(1);
                acknowledged.forEach(after::read);
                next = acknowledged.stream().max(Integer::compare).orElseThrow() + 1;
            }
        }
    }

    private record Elasticsearch(Client client) implements Scene.Store {
        private static final String SERVICE = "http://elasticsearch.production.svc.cluster.local:9200";

        @Override
        public void write(int id) {
            client.ask("PUT", SERVICE + "/orders/_doc/" + id + "?timeout=10s", "{\"id\": " + id + "}");
        }

        @Override
        public void read(int id) {
            assertThat(client.ask("GET", SERVICE + "/orders/_doc/" + id)).contains("\"found\":true");
        }

        @Override
        public void allAgree() {
            Await.success("three nodes have all copies", Await.LONG, () -> {
                assertThat(client.ask("GET", SERVICE + "/_cat/health?h=status,node.total")
                                .trim())
                        .matches("green +3");
                return "";
            });
        }
    }

    private record Cassandra(Cluster cluster, Client client) implements Scene.Store {
        private String query(String consistency, String statement) {
            return client.ask("query", "cassandra.production.svc.cluster.local", "datacenter1", consistency, statement);
        }

        @Override
        public void write(int id) {
            if (id == 1) {
                String copies = " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}";
                // Else nobody can log in while the one node with the users is away.
                query("ONE", "ALTER KEYSPACE system_auth" + copies);
                cluster.pod("cassandra-0").execute("cassandra", List.of("nodetool", "repair", "system_auth"));
                query("ONE", "CREATE KEYSPACE shop" + copies);
                query("ONE", "CREATE TABLE shop.orders (id int PRIMARY KEY)");
            }
            query("QUORUM", "INSERT INTO shop.orders (id) VALUES (" + id + ")");
        }

        @Override
        public void read(int id) {
            assertThat(query("ALL", "SELECT id FROM shop.orders WHERE id = " + id))
                    .isEqualTo("[" + id + "]");
        }

        @Override
        public void allAgree() {
            Await.success("a node knows the two others", Await.LONG, () -> {
                assertThat(query("ONE", "SELECT data_center, rack, peer FROM system.peers"))
                        .matches("\\[datacenter1 rack1 [^,]+, datacenter1 rack1 [^,]+]");
                return "";
            });
        }
    }
}
