package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.kube.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A small, secure server gets twice as many clients as it admits. Nothing restarts, and a client that was there before can still write. */
@Tag("extended")
class ConnectionLimitNodesTest {
    /** Longer than the liveness probes on client ports tolerate failures. */
    private static final int HOLD_SECONDS = 95;

    /**
     * Clients of one server.
     *
     * @param command of {@code src/nodes/servers/load}, after any variables
     * @param report a regular expression for what {@code status} and {@code doctor} print meanwhile
     */
    private record Flood(String command, int clients, int admitted, String report) {
        static Flood ofTwice(String system, int limit, String report) {
            return new Flood("load " + system + " 1 flood", 2 * limit, limit, report);
        }
    }

    @Test
    void postgresql() throws IOException {
        check(
                TestedSystem.POSTGRESQL
                        .load()
                        .on(StatefulStack.postgresql("db").replicas(1).memory("512Mi")),
                Flood.ofTwice("postgresql", 100, "nearly full: connections .*max_connections"));
    }

    @Test
    void valkey() throws IOException {
        check(
                TestedSystem.VALKEY.load().on(StatefulStack.valkey("db").memory("1Gi")),
                new Flood(
                        "DB_ADDRESS=db-sentinel-0.db-sentinel-headless.production.svc.cluster.local:26379 load valkey 1 flood-sockets",
                        2 * 2218,
                        2218,
                        "nearly full: connections .*helperResources"),
                Flood.ofTwice("valkey", 2730, "nearly full: connections .*maxclients"));
    }

    @Test
    void kafka() throws IOException {
        KafkaStack db = LoadProfile.withFastTls(StatefulStack.kafka("db"), KafkaStack::jvmOption);
        check(
                TestedSystem.KAFKA.load().on(db.replicas(1).memory("1Gi").topic("orders.files", 1)),
                Flood.ofTwice("kafka", 4096, "nearly full: connections .* of 4096"));
    }

    @Test
    void rabbitmq() throws IOException {
        check(
                TestedSystem.RABBITMQ
                        .load()
                        .on(StatefulStack.rabbitmq("db").replicas(1).memory("1Gi")),
                Flood.ofTwice("rabbitmq", 2326, "nearly full: connections .* of 2326"));
    }

    @Test
    void cassandra() throws IOException {
        CassandraStack db = LoadProfile.withFastTls(StatefulStack.cassandra("db"), CassandraStack::jvmOption);
        check(
                TestedSystem.CASSANDRA.load().on(db.replicas(1).memory("2Gi")),
                Flood.ofTwice("cassandra", 4096, "nearly full: connections .* of 4096"));
    }

    /** Its limit is for each client address. */
    @Test
    void zookeeper() throws IOException {
        check(
                TestedSystem.ZOOKEEPER
                        .load()
                        .on(StatefulStack.zookeeper("db").replicas(1).memory("512Mi")),
                Flood.ofTwice("zookeeper", 60, "used: data 0% .*connections 6\\d"));
    }

    @Test
    void elasticsearchAdmitsAll() throws IOException {
        ElasticsearchStack db =
                LoadProfile.withFastTls(StatefulStack.elasticsearch("db"), ElasticsearchStack::jvmOption);
        check(
                TestedSystem.ELASTICSEARCH.load().on(db.replicas(1).memory("1280Mi")),
                new Flood("load elasticsearch 1 flood", 2000, 2000, "used: memory .*heap .*connections 20\\d\\d"));
    }

    private static void check(LoadProfile profile, Flood... floods) throws IOException {
        try (Scenario scenario = new Scenario(profile.system().script(), "monitoring", "load")) {
            scenario.diagnose(false);
            scenario.start(profile.yaml(scenario.namespace, 0));

            scenario.stage("too many clients", () -> flood(scenario, floods));
            scenario.stage("the clients have left", () -> {
                scenario.say(Await.success(
                        "the stack is healthy",
                        Duration.ofMinutes(1),
                        () -> scenario.ask("status db -n production").success()));
                assertAlertsHaveTheirMetrics(scenario);
            });
        }
    }

    private static void flood(Scenario scenario, Flood... floods) {
        for (Flood flood : floods) {
            String output = "admitted-of-" + flood.clients();
            scenario.type(
                    "(kubectl -n production exec deployment/orders -c load -- env %s %d %d || echo 0) >%s 2>>flood.log &"
                            .formatted(flood.command(), flood.clients(), HOLD_SECONDS, output));
            scenario.eventually("all clients have tried; see flood.log", () -> scenario.type("test -s " + output));
            int admitted = Integer.parseInt(scenario.type("head -n 1 " + output).strip());
            String report = scenario.ask("status db -n production").out()
                    + scenario.doctor().out();
            scenario.say(admitted + " of " + flood.clients() + " clients are connected\n" + report);
            assertThat(admitted).as("see flood.log").isBetween(flood.admitted() * 9 / 10, flood.admitted());
            assertThat(report).containsPattern(flood.report());
        }
        scenario.type("sleep " + HOLD_SECONDS / 2);
        Await.success(
                "the earlier clients are served; see flood.log",
                Duration.ofSeconds(HOLD_SECONDS),
                () -> assertThat(scenario.type("cat admitted-of-*").lines().filter("served"::equals))
                        .hasSameSizeAs(floods));
    }

    private static void assertAlertsHaveTheirMetrics(Scenario scenario) {
        scenario.type(
                LoadedNodesTest.SCRAPE + "kubectl get --raw /api/v1/nodes/node-0/proxy/metrics/cadvisor >>metrics.txt");
        List<String> needed = scenario.type(
                        "sed -n '/alert: .*NearlyUsed/,/for:/p' manifests.yaml | grep -oE '[a-z_]+[{]' | tr -d {")
                .lines()
                .toList();

        assertThat(needed)
                .isNotEmpty()
                .isSubsetOf(scenario.type("grep -oE '^[a-z_]+' metrics.txt | sort -u")
                        .lines()
                        .toList());
    }
}
