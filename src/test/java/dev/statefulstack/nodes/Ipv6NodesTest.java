package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.model.BootstrapGate;
import dev.statefulstack.kube.Field;
import dev.statefulstack.kube.Manifests;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.StackBase;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each system with three members and monitoring, on an IPv6-only cluster, or on a dual-stack one with {@code -Dnodes.family=dual}. */
@Tag("extended")
class Ipv6NodesTest {
    private static final String HOST = "db.production.svc.cluster.local";
    private static final String MONITORING = "monitoring";

    /** Only an empty member, RabbitMQ's CLI tools, and ZooKeeper's leader listen on these. */
    private static final List<Integer> CLOSED_PORTS = List.of(BootstrapGate.PORT.number(), 35672, 2888);

    @BeforeAll
    static void useIpv6() {
        GivenCluster.skipTest("it starts a cluster with IPv6");
        RealNodes.useFamily(RealNodes.DEFAULT_FAMILY.equals("dual") ? "dual" : "ipv6");
    }

    @AfterAll
    static void useTheDefault() {
        RealNodes.useFamily(RealNodes.DEFAULT_FAMILY);
    }

    @Test
    void cassandra() throws IOException {
        try (Scenario scenario = new Scenario("cassandra", MONITORING)) {
            start(scenario, StatefulStack.cassandra("db").memory("2Gi"));
            Client client = scenario.client("cassandra");
            for (String statement : List.of(
                    "CREATE KEYSPACE IF NOT EXISTS shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}",
                    "CREATE TABLE IF NOT EXISTS shop.orders (id int PRIMARY KEY)",
                    "INSERT INTO shop.orders (id) VALUES (4711)")) {
                client.insist("query-in-session", HOST, "dc1", "ALL", statement);
            }
            assertThat(client.insist("query", HOST, "dc1", "ALL", "SELECT id FROM shop.orders"))
                    .contains("4711");
        }
    }

    @Test
    void elasticsearch() throws IOException {
        try (Scenario scenario = new Scenario("elasticsearch", MONITORING)) {
            scenario.cannotAnswer(ElasticsearchNodesTest.NOT_IN_IMAGE);
            start(
                    scenario,
                    StatefulStack.elasticsearch("db")
                            .insecure()
                            .withoutMemoryMap()
                            .memory("2Gi"));
            Client client = scenario.client("http");
            String url = "http://" + HOST + ":9200";
            client.insist("PUT", url + "/orders/_doc/1?wait_for_active_shards=all", "{\"id\": 4711}");
            assertThat(client.insist("GET", url + "/orders/_doc/1")).contains("4711");
            assertThat(client.insist("GET", url + "/_cat/health?h=node.total").strip())
                    .isEqualTo("3");
        }
    }

    @Test
    void etcd() throws IOException {
        try (Scenario scenario = new Scenario("etcd", MONITORING)) {
            scenario.cannotAnswer("-- (hostname|getent) ");
            start(scenario, StatefulStack.etcd("db"));
            Client client = scenario.client("http");
            String url = "http://" + HOST + ":2379/v3/kv/";
            client.insist("POST", url + "put", "{\"key\": \"a2V5\", \"value\": \"NDcxMQ==\"}");
            assertThat(client.insist("POST", url + "range", "{\"key\": \"a2V5\"}"))
                    .contains("NDcxMQ==");
        }
    }

    @Test
    void kafka() throws IOException {
        try (Scenario scenario = new Scenario("kafka", MONITORING)) {
            start(scenario, StatefulStack.kafka("db").memory("1Gi"));
            Client client = scenario.client("kafka");
            String bootstrap = HOST + ":9092";
            client.ask("create", bootstrap, "orders");
            client.insist("put", bootstrap, "orders", "4711");
            assertThat(client.insist("all", bootstrap, "orders")).contains("4711");
            scenario.eventually(
                    "all replicas are in sync",
                    () -> assertThat(client.ask("in-sync", bootstrap, "orders")).isEqualTo("3/3"));
        }
    }

    @Test
    void postgreSql() throws IOException {
        try (Scenario scenario = new Scenario("postgresql", MONITORING)) {
            StackBase<?> stack = StatefulStack.postgresql("db").memory("512Mi");
            start(scenario, stack);
            PostgreSqlMembers members = new PostgreSqlMembers(scenario, "db");
            members.keepWriting(stack.namespace(Namespace.NAME).clientView(), "password");
            scenario.stage("a switchover", () -> members.handOverTo("db-1"));
        }
    }

    @Test
    void rabbitMq() throws IOException {
        try (Scenario scenario = new Scenario("rabbitmq", MONITORING)) {
            start(scenario, StatefulStack.rabbitmq("db"));
            String uri = "amqp://admin:" + scenario.secret("db", "password") + "@" + HOST;
            Client client = scenario.client("amqp");
            client.insist("declare", uri, "orders");
            client.insist("write", uri, "orders", "4711");
            assertThat(client.insist("all", uri, "orders")).contains("4711");

            // Streams replicate on connections of their own.
            String inPod = "kubectl -n production exec db-0 -- ";
            scenario.type(inPod + """
                    rabbitmqctl eval '{new, _} = rabbit_amqqueue:declare(rabbit_misc:r(<<"/">>, queue, <<"events">>), true, false,
                      [{<<"x-queue-type">>, longstr, <<"stream">>}], none, <<"admin">>), ok.'
                    """);
            scenario.eventually(
                    "the stream has two replicas",
                    () -> assertThat(scenario.type(inPod + "rabbitmq-streams stream_status events")
                                    .lines()
                                    .filter(line -> line.matches(".*replica .*rabbit@.*")))
                            .hasSize(2));
        }
    }

    @Test
    void valkey() throws IOException {
        try (Scenario scenario = new Scenario("valkey", MONITORING)) {
            start(scenario, StatefulStack.valkey("db").memory("256Mi"));
            Client client = scenario.client("redis", scenario.secret("db", "password"));
            String sentinels = "db@db-sentinel.production.svc.cluster.local:26379";
            client.insist("write", sentinels, "order", "4711");
            assertThat(client.insist("read", sentinels, "order")).isEqualTo("4711");
        }
    }

    @Test
    void zooKeeper() throws IOException {
        try (Scenario scenario = new Scenario("zookeeper", MONITORING)) {
            start(scenario, StatefulStack.zookeeper("db"));
            Client client = scenario.client("zookeeper");
            client.insist("put", HOST + ":2181", "/4711");
            assertThat(client.insist("children", HOST + ":2181", "/")).contains("4711");
        }
    }

    private static void start(Scenario scenario, StackBase<?> stack) {
        scenario.start(stack.namespace(Namespace.NAME)
                .replicas(3)
                .cpu("200m")
                .monitoring(Prometheus.withoutOperator())
                .ipv6()
                .yaml());
        scenario.eventually("every endpoint accepts connections", () -> connectToEndpoints(scenario));
    }

    /** These include the metrics ports, and in a dual-stack cluster both addresses of a pod. */
    private static void connectToEndpoints(Scenario scenario) {
        StringBuilder commands = new StringBuilder();
        String slices = scenario.type("kubectl -n production get endpointslices -o yaml");
        for (Field slice :
                Manifests.read(slices).documents().getFirst().get("items").items()) {
            for (Field endpoint : slice.get("endpoints").items()) {
                for (Field port : slice.get("ports").items()) {
                    int number = port.get("port").number(0);
                    if (!CLOSED_PORTS.contains(number)) {
                        commands.append(": <>/dev/tcp/"
                                + endpoint.get("addresses").texts().getFirst() + "/" + number + "\n");
                    }
                }
            }
        }
        assertThat(commands).contains("/dev/tcp/fd00:");
        scenario.type(commands.toString());
    }
}
