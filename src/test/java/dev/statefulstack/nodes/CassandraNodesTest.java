package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cassandra on real nodes, with three replicas of each row. */
class CassandraNodesTest {
    private static final String SERVICE = "cassandra.production.svc.cluster.local";
    private static final CassandraStack THREE =
            StatefulStack.cassandra("cassandra").namespace("production").replicas(3);

    @Test
    void noAcknowledgedWriteIsLost() throws IOException {
        try (Scenario scenario = new Scenario("cassandra")) {
            start(scenario, Golden.read("cassandra", "three-nodes"));
            scenario.deleteByForce("cassandra-2");
            scenario.drainNodeOf("cassandra-1");
            // Cassandra's default, which the tests' image shortens: a node with a new disk looks for its former one in
            // this time.
            scenario.update(
                    "an update",
                    THREE.jvmOption("-Dcassandra.ring_delay_ms=30000").yaml());
            scenario.loseDisk("cassandra-0");
            hasItsOwnCopy(scenario, "cassandra-0");
            assertThat(scenario.type(Pages.block("cassandra", "cqlsh"))).contains("repair_finish_ts");
        }
    }

    /** After a node has left, one with a new disk does not guess which was its own: a person has to remove it. */
    @Test
    @Tag("release")
    void itGrowsShrinksAndNeedsAPersonForALostDisk() throws IOException {
        try (Scenario scenario = new Scenario("cassandra")) {
            // So that two fit on a node.
            CassandraStack three = THREE.memory("2Gi").initialReplicas(3);
            start(scenario, three.yaml());
            scenario.update("a fourth node", three.replicas(4).yaml());
            scenario.update("three again", three.yaml());
            scenario.typeStepsBetween("3.11.17", "4.1.11");
            scenario.expecting("the container cassandra keeps exiting").stage("the disk of cassandra-2 is lost", () -> {
                List<String> commands =
                        Pages.block("cassandra", "removenode").lines().toList();
                scenario.deleteDisk("cassandra-2");
                String id = scenario.type("until " + commands.get(0)
                                + " | grep ^DN >down; do sleep 3; done; awk '{ print $(NF - 1) }' down")
                        .strip();
                // Its first try fails.
                scenario.type("kubectl -n production wait pod/cassandra-2 --for=create --timeout=10m");
                scenario.type(
                        "kubectl -n production wait pod/cassandra-2 --timeout=10m --for=jsonpath='{.status.containerStatuses[0].lastState.terminated.exitCode}'");
                scenario.type(commands.get(1).replace("HOST-ID", id));
            });
            hasItsOwnCopy(scenario, "cassandra-2");
        }
    }

    @Test
    @Tag("release")
    void severeFailures() throws IOException {
        CassandraStack small = THREE.memory("2Gi").storage("1Gi");
        try (Scenario scenario = new Scenario("cassandra")) {
            Failures failures = new Failures(scenario, "cassandra");
            failures.useDisksThatCanFill("1Gi");
            Client client = start(scenario, small.yaml(), true);
            query(client, "ALL", "CREATE TABLE IF NOT EXISTS shop.ballast (id uuid PRIMARY KEY, filler text)");
            String row = "INSERT INTO shop.ballast (id, filler) VALUES (uuid(), '" + "x".repeat(500_000) + "')";
            failures.allVolumesFull(() -> {
                for (int i = 0; i < 10; i++) {
                    client.ask("query-in-session", SERVICE, "dc1", "ONE", row);
                }
            });
            failures.twoDisksLost();
            hasItsOwnCopy(scenario, "cassandra-0");
            failures.twoDisksLostEmptyPairFirst();
            hasItsOwnCopy(scenario, "cassandra-0");
            failures.badChangeAndRevert(small.jvmOption("-XX:+NoSuchOption").yaml(), small.yaml());
        }
    }

    private static Client start(Scenario scenario, String yaml) throws IOException {
        return start(scenario, yaml, false);
    }

    /** @param reconnects whether the writer opens a new session after an outage: the driver loses a ring whose addresses all change at once */
    private static Client start(Scenario scenario, String yaml, boolean reconnects) throws IOException {
        scenario.start(yaml);
        Client client = scenario.client("cassandra");
        query(
                client,
                "ALL",
                "CREATE KEYSPACE IF NOT EXISTS shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}");
        query(client, "ALL", "CREATE TABLE IF NOT EXISTS shop.orders (id int PRIMARY KEY)");
        query(client, "ALL", "CREATE TABLE IF NOT EXISTS shop.unread (id int PRIMARY KEY)");
        query(client, "ALL", "INSERT INTO shop.unread (id) VALUES (1)");
        ReconnectingClient writer = new ReconnectingClient(scenario, "cassandra", client);
        scenario.keepWriting(
                number -> {
                    String[] insert = {
                        "query-in-session",
                        SERVICE,
                        "dc1",
                        "QUORUM",
                        "INSERT INTO shop.orders (id) VALUES (" + number + ")"
                    };
                    if (reconnects) {
                        writer.ask(insert);
                    } else {
                        client.ask(insert);
                    }
                },
                () -> client.ask("query", SERVICE, "dc1", "QUORUM", "SELECT id FROM shop.orders"));
        return client;
    }

    /** Of a row that no read has repaired. */
    private static void hasItsOwnCopy(Scenario scenario, String pod) {
        assertThat(scenario.type(
                        "kubectl -n production exec " + pod + " -c cassandra -- nodetool getsstables shop unread 1"))
                .contains("-Data.db");
    }

    private static void query(Client client, String consistency, String statement) {
        client.insist("query-in-session", SERVICE, "dc1", consistency, statement);
    }
}
