package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.nodes.Refusals.Attempt;
import dev.statefulstack.plan.Grant;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cassandra on real nodes, with three replicas of each row. */
@Tag("extended")
class CassandraNodesTest {
    private static final String SERVICE = "cassandra.production.svc.cluster.local";
    private static final String READ = "SELECT id FROM shop.orders LIMIT 1";
    private static final CassandraStack THREE =
            StatefulStack.cassandra("cassandra").namespace("production").replicas(3);

    @Test
    @Tag("published-cassandra")
    void aSecureClusterLosesNoAcknowledgedWrite() throws IOException {
        CassandraStack shop = Refusals.withTestClients(THREE.secure().login("shop"));
        CassandraStack both = shop.login("order-mails", Grant.read("shop"));
        try (Scenario scenario = new Scenario("cassandra")) {
            scenario.start(both.yaml());
            String ca = Base64.getEncoder()
                    .encodeToString(
                            scenario.secret("cassandra-tls", "'ca\\.crt'").getBytes(StandardCharsets.UTF_8));
            String[] owner = {"login", "shop", scenario.secret("cassandra-login-shop", "password"), ca};
            String[] reader = {"login", "order-mails", scenario.secret("cassandra-login-order-mails", "password"), ca};
            Client client = scenario.client("cassandra");
            client.ask(owner);
            keepWriting(scenario, client, false);
            scenario.secrets("--renew", both.yaml(), "cassandra-tls");

            // Its one lasting session belongs to the reader.
            Client other = scenario.client("cassandra");
            other.ask(reader);
            Runnable reads = () -> other.ask("query-in-session", SERVICE, "dc1", "ONE", READ);
            new Refusals(scenario, "cassandra")
                    .clients(9042)
                    .members(7000)
                    .unused(24680)
                    .refuses(
                            Attempt.OTHER_USER,
                            9042,
                            reads,
                            () -> other.ask("query-in-session", SERVICE, "dc1", "ONE", "TRUNCATE shop.unread"),
                            "no MODIFY permission")
                    .refuses(
                            Attempt.OTHER_USER,
                            9042,
                            reads,
                            () -> client.ask("query-in-session", SERVICE, "dc1", "ONE", "DROP KEYSPACE order_mails"),
                            "no DROP permission")
                    .refuses(
                            Attempt.NO_TLS,
                            9042,
                            reads,
                            () -> readAs(other, Arrays.copyOf(reader, 3)),
                            "AllNodesFailed")
                    .refuses(
                            Attempt.NO_PASSWORD,
                            9042,
                            reads,
                            () -> readAs(other, "login", "", "", ca),
                            "requires authentication")
                    .refuses(
                            Attempt.NO_PASSWORD,
                            9042,
                            reads,
                            () -> readAs(other, "login", "cassandra", "cassandra", ca),
                            "password are incorrect")
                    .encrypts(
                            marker -> query(
                                    client, "ALL", "INSERT INTO shop.unread (id, note) VALUES (2, '" + marker + "')"),
                            9042,
                            7000)
                    .check();
            scenario.update("a login is removed", shop.yaml());
            assertThatThrownBy(reads::run).hasMessageContaining("You do not have access");
            scenario.deleteByForce("cassandra-2");
            scenario.drainNodeOf("cassandra-1");
            // A node looks for new files by itself only every ten minutes.
            scenario.type("kubectl -n production exec cassandra-0 -c cassandra -- nodetool reloadssl");
            scenario.awaitCertificate("cassandra-0", 9042);
            updateAndLoseDisk(scenario, both);
            scenario.eventually("the restored login reads", () -> readAs(other, reader));
        }
    }

    @Test
    void noAcknowledgedWriteIsLost() throws IOException {
        try (Scenario scenario = new Scenario("cassandra")) {
            start(scenario, Golden.read("cassandra", "three-nodes"));
            scenario.deleteByForce("cassandra-2");
            scenario.drainNodeOf("cassandra-1");
            updateAndLoseDisk(scenario, THREE);
        }
    }

    private static void updateAndLoseDisk(Scenario scenario, CassandraStack stack) {
        // Cassandra's default, which the tests' image shortens.
        scenario.update(
                "an update", stack.jvmOption("-Dcassandra.ring_delay_ms=30000").yaml());
        // The new node restarts once, to replace the dead one.
        scenario.restarting("cassandra-0/cassandra").loseDisk("cassandra-0");
        hasItsOwnCopy(scenario, "cassandra-0");
        assertThat(scenario.type(Pages.block("cassandra", "auto_repair_history")))
                .contains("repair_finish_ts");
    }

    private static void readAs(Client client, String... login) {
        client.ask(login);
        client.ask("query", SERVICE, "dc1", "ONE", READ);
    }

    /** The Job adds the replicas, and copies the rows to them. */
    @Test
    void replicationFollowsTheNumberOfNodes() throws IOException {
        CassandraStack one =
                THREE.memory("2Gi").secure().login("shop").initialReplicas(1).replicas(1);
        String cqlsh = "kubectl -n production exec cassandra-0 -c cassandra -- cqlsh --request-timeout=60 -e ";
        try (Scenario scenario = new Scenario("cassandra")) {
            scenario.start(one.yaml());
            scenario.type(
                    cqlsh + "'CREATE TABLE shop.unread (id int PRIMARY KEY); INSERT INTO shop.unread (id) VALUES (1)'");
            scenario.update("three nodes", one.replicas(3).yaml());
            assertThat(scenario.type(cqlsh + "'SELECT * FROM system_schema.keyspaces'"))
                    .containsPattern("system_auth .*'dc1': '3'")
                    .containsPattern("shop .*'dc1': '3'");
            for (String pod : List.of("cassandra-0", "cassandra-1", "cassandra-2")) {
                scenario.type("kubectl -n production exec " + pod + " -c cassandra -- nodetool flush shop");
                hasItsOwnCopy(scenario, pod);
            }

            scenario.type(
                    cqlsh
                            + "\"ALTER KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}\"");
            String three = one.replicas(3).yaml();
            Drifts drifts = new Drifts(scenario);
            drifts.compare("cassandra");
            drifts.endsWith(drifts.reports(three, "the keyspace shop has SimpleStrategy"), three);
        }
    }

    /** After a node has left, one with a new disk does not guess which was its own: a person has to remove it. */
    @Test
    void itGrowsShrinksAndNeedsAPersonForALostDisk() throws IOException {
        try (Scenario scenario = new Scenario("cassandra")) {
            // Two must fit on a node. With Cassandra's default wait for gossip, a join begins before the startup ends.
            CassandraStack three =
                    THREE.memory("2Gi").initialReplicas(3).jvmOption("-Dcassandra.skip_wait_for_gossip_to_settle=-1");
            start(scenario, three.yaml());
            scenario.update("a fourth node", three.replicas(4).yaml());
            scenario.update("three again", three.yaml());
            scenario.typeStepsBetween("3.11.17", "4.1.11");
            scenario.expecting("it cannot stream its data while other nodes are down");
            scenario.within(Budget.FAILURE).stage("the disk of cassandra-2 is lost", () -> {
                List<String> commands =
                        Pages.block("cassandra", "removenode").lines().toList();
                scenario.deleteDisk("cassandra-2");
                String id = scenario.type("until " + commands.get(0)
                                + " | grep ^DN >down; do sleep 3; done; awk '{ print $(NF - 1) }' down")
                        .strip();
                scenario.eventually(
                        "the new node waits outside the ring",
                        () -> assertThat(scenario.kubectl("logs cassandra-2 -c cassandra"))
                                .containsPattern("(?s)(This disk is new, and nodes are down.*){3}")
                                .doesNotContain("JOINING"));
                scenario.type(commands.get(1).replace("HOST-ID", id));
            });
            hasItsOwnCopy(scenario, "cassandra-2");
        }
    }

    @Test
    void severeFailures() throws IOException {
        CassandraStack small = THREE.memory("2Gi").storage("1Gi");
        try (Scenario scenario = new Scenario("cassandra")) {
            Failures failures = new Failures(scenario, "cassandra");
            failures.useDisksThatCanFill("1Gi");
            Client client = start(scenario, small.yaml(), true);
            tearCommitLog(scenario);
            query(client, "ALL", "CREATE TABLE IF NOT EXISTS shop.ballast (id uuid PRIMARY KEY, filler text)");
            String row = "INSERT INTO shop.ballast (id, filler) VALUES (uuid(), '" + "x".repeat(500_000) + "')";
            failures.allVolumesFull(
                    () -> {
                        for (int i = 0; i < 10; i++) {
                            client.ask("query-in-session", SERVICE, "dc1", "ONE", row);
                        }
                    },
                    () -> repair(scenario));
            failures.twoDisksLost();
            hasItsOwnCopy(scenario, "cassandra-0");
            failures.twoDisksLostEmptyPairFirst();
            hasItsOwnCopy(scenario, "cassandra-0");
            failures.badChangeAndRevert(small.jvmOption("-XX:+NoSuchOption").yaml(), small.yaml());
        }
    }

    /** A full volume leaves a torn segment only now and then. So this damages a copy of one, and logs a write error. */
    private static void tearCommitLog(Scenario scenario) {
        scenario.expecting(".*")
                .within(Budget.FAILURE)
                .restarting("cassandra-1/cassandra")
                .stage("a write error tears the commit log", () -> {
                    scenario.type("""
                            kubectl -n production exec -i cassandra-1 -c cassandra -- bash -e <<'END'
                            cd /var/lib/cassandra/commitlog
                            segments=(*.log)
                            { head -c 60 "$segments"; printf torn; tail -c +65 "$segments"; } >CommitLog-7-1.log
                            echo 'Stopping gossiper' >>/var/log/cassandra/storage-errors.log
                            END
                            """);
                    scenario.eventually("the node has skipped the entry, and will not skip another", () -> {
                        assertThat(scenario.kubectl("logs cassandra-1 -c cassandra"))
                                .contains("Ignoring commit log replay error\n", "Mutation checksum failure");
                        scenario.kubectl("exec cassandra-1 -c cassandra -- test ! -e /var/lib/cassandra/write-error");
                    });
                });
    }

    /** Tries again, because a pod stays ready for some time after its server has stopped. */
    private static void repair(Scenario scenario) {
        scenario.eventually("all nodes are repaired", () -> {
            scenario.kubectl("wait statefulset/cassandra --for=jsonpath='{.status.readyReplicas}'=3 --timeout=1m");
            scenario.type(Pages.block("cassandra", "nodetool repair"));
        });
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
        keepWriting(scenario, client, reconnects);
        return client;
    }

    private static void keepWriting(Scenario scenario, Client client, boolean reconnects) {
        query(client, "ALL", "CREATE TABLE IF NOT EXISTS shop.orders (id int PRIMARY KEY)");
        query(client, "ALL", "CREATE TABLE IF NOT EXISTS shop.unread (id int PRIMARY KEY, note text)");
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
