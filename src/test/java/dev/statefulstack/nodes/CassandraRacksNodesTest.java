package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cassandra with racks on real nodes, with the token allocator of the published image. */
@Tag("extended")
class CassandraRacksNodesTest {
    private static final CassandraStack SMALL = StatefulStack.cassandra("cassandra")
            .namespace("production")
            .cpu("250m")
            .memory("2Gi")
            .heap("256Mi");
    private static final Path RELEASED = Path.of("src/test/compat/9945a91/clusters/cassandra-two-racks.yaml");
    private static final String KUBECTL = "kubectl -n production ";
    private static final String FIRST = KUBECTL + "exec cassandra-dc1-r1-0 -c cassandra -- ";
    private static final int ROWS = 90;

    /** It is ready only if the kubelet replaces the reference with nothing. */
    private static final String PROBE_WITH_REFERENCE = """
            apiVersion: v1
            kind: Pod
            metadata: {name: probe}
            spec:
              terminationGracePeriodSeconds: 1
              securityContext: {runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
              containers:
              - name: probe
                image: cassandra:4.1.12
                command: [sleep, infinity]
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                env:
                - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
                readinessProbe:
                  exec: {command: [test, "x$(POD_IP)", "=", x]}
                  periodSeconds: 2
                  timeoutSeconds: 10
            """;

    @Test
    void threeRacksStartTogetherAndShrink() throws IOException {
        CassandraStack racks = SMALL.rack("r1", "zone-0").rack("r2", "zone-1").rack("r3", "zone-2");
        try (Scenario scenario = new Scenario("cassandra")) {
            scenario.start(racks.replicas(6).yaml());
            hasBalancedRacks(scenario, 3);
            write(scenario, 1);

            scenario.update("one node in each rack", racks.replicas(3).yaml());
            assertThat(scenario.type("cat apply.log")).contains("nodetool decommission");
            assertThat(ring(scenario)).hasSize(3);
            hasAllRows(scenario);
        }
    }

    /** Each wave is applied when the one before is ready, as Argo CD does. So the ring passes through four nodes in two racks. */
    @Test
    void threeRacksStartInSyncWaves() throws IOException {
        String yaml = SMALL.replicas(6).racks("r1", "r2", "r3").syncWaves().yaml();
        List<String> objects = List.of(yaml.split("(?m)^---\n"));
        try (Scenario scenario = new Scenario("cassandra")) {
            scenario.file("manifests.yaml", yaml);
            scenario.stage("three waves", () -> {
                for (int wave = 1; wave <= 3; wave++) {
                    String later = "(?s).*sync-wave: \"[" + (wave + 1) + "-9]\".*";
                    String due = objects.stream()
                            .filter(object -> !object.matches(later))
                            .collect(Collectors.joining("---\n"));
                    scenario.type("kubectl apply -f " + scenario.file("wave.yaml", due));
                    scenario.type(KUBECTL + "rollout status statefulset/cassandra-dc1-r" + wave);
                    assertThat(ring(scenario)).hasSize(2 * wave);
                }
            });
            hasBalancedRacks(scenario, 3);
        }
    }

    /** With one replica of each row, a node that joins or leaves without streaming loses rows. */
    @Test
    void theOldestVersionGetsALaterRackAndShrinks() throws IOException {
        CassandraStack one =
                SMALL.image("cassandra:4.1.12").replicas(2).initialReplicas(2).rack("r1");
        CassandraStack two = one.laterRack("r2");
        try (Scenario scenario = new Scenario("cassandra-4.1")) {
            scenario.start(one.yaml());
            write(scenario, 1);
            scenario.update("a later rack", two.replicas(4).yaml());
            assertThat(ring(scenario)).hasSize(4);
            hasAllRows(scenario);

            scenario.update("three nodes", two.replicas(3).yaml());
            assertThat(ring(scenario)).hasSize(3);
            hasAllRows(scenario);

            // So a probe that greps the output of nodetool for $(POD_IP) passes while any node is up.
            scenario.type(KUBECTL + "apply -f " + scenario.file("probe.yaml", PROBE_WITH_REFERENCE));
            scenario.type(KUBECTL + "wait pod/probe --for=condition=Ready --timeout=2m");
        }
    }

    /** The released manifests are those of a version without automated repair, and without hints, so only a repair copies a missed row. */
    @Test
    void twoRacksOfTheReleasedManifestsKeepTheirTokensAndRepairALostRack() throws IOException {
        CassandraStack two = SMALL.replicas(4).racks("r1", "r2").config("hinted_handoff_enabled", "false");
        try (Scenario scenario = new Scenario("cassandra")) {
            scenario.apply(Files.readString(RELEASED));
            scenario.eventually("the first pods have joined, and a second one fails", () -> {
                scenario.type(KUBECTL + "logs -l apps.kubernetes.io/pod-index=1 -c cassandra --tail=-1 >second.log;"
                        + " grep -q 'Token allocation failed' second.log");
                assertThat(ring(scenario)).hasSizeGreaterThan(1);
            });
            List<String> before = ring(scenario);

            scenario.expecting("the container cassandra keeps exiting")
                    .restarting("cassandra-dc1-r[12]-1/cassandra")
                    .updateFromSnapshot(
                            "the current manifests",
                            two.image("cassandra:5.0.7").yaml());
            List<String> ring = ring(scenario);
            assertThat(ring).hasSize(4).containsAll(before);

            write(scenario, 2);
            cql(scenario, "CREATE TABLE shop.missed (id int PRIMARY KEY)");
            scenario.type(KUBECTL + "scale statefulset/cassandra-dc1-r2 --replicas=0\n" + KUBECTL
                    + "wait pod/cassandra-dc1-r2-0 pod/cassandra-dc1-r2-1 --for=delete --timeout=10m");
            scenario.eventually("one rack has all rows, and takes a write", () -> {
                hasAllRows(scenario);
                cql(scenario, "INSERT INTO shop.missed (id) VALUES (1)");
            });

            String repairsAtOnce = two.yaml()
                    .replaceAll(
                            "( +)repair_type_overrides:",
                            "$1repair_check_interval: 20s\n$1repair_task_min_duration: 0s\n$0")
                    .replaceAll(
                            "( +)min_repair_interval: 5d", "$1min_repair_interval: 1s\n$1initial_scheduler_delay: 60s");
            scenario.stage("the rack returns, and all nodes restart with automated repair", () -> {
                scenario.apply(repairsAtOnce);
                scenario.type(KUBECTL + "rollout status statefulset");
            });
            assertThat(ring(scenario)).isEqualTo(ring);
            String files = "for pod in cassandra-dc1-r2-{0,1}; do " + KUBECTL
                    + "exec $pod -c cassandra -- find /var/lib/cassandra/data/shop -path '*/missed-*'; done";
            scenario.eventually(
                    "a repair has copied the row",
                    () -> assertThat(scenario.type(files)).contains("-Data.db"));
        }
    }

    /** Two nodes in each rack, which own about half of it each. No node has needed a second start. */
    private static void hasBalancedRacks(Scenario scenario, int racks) {
        List<String> ring = ring(scenario);
        assertThat(ring).hasSize(2 * racks);
        assertThat(ring.stream()
                        .flatMap(node ->
                                Stream.of(node.replaceAll(".*\\[|].*", "").split(", "))))
                .hasSize(16 * ring.size())
                .doesNotHaveDuplicates();
        cql(scenario, keyspace("balance", racks));
        String status = scenario.type(FIRST + "nodetool status balance");
        for (int rack = 1; rack <= racks; rack++) {
            String half = "UN .* (48|49|50|51)\\.\\d% .* r" + rack + " *";
            assertThat(status.lines().filter(line -> line.matches(half)))
                    .as(status)
                    .hasSize(2);
        }
        assertThat(scenario.type(KUBECTL + "get pods -o jsonpath={..restartCount}"))
                .matches("[0 ]+");
    }

    /** The host ID, rack and tokens of each node that has joined. */
    private static List<String> ring(Scenario scenario) {
        String select = "SELECT JSON host_id, rack, tokens FROM system.";
        return cql(scenario, select + "local; " + select + "peers")
                .lines()
                .filter(line -> line.contains("\"tokens\": ["))
                .map(String::strip)
                .sorted()
                .toList();
    }

    private static void write(Scenario scenario, int replicas) {
        String inserts = IntStream.range(0, ROWS)
                .mapToObj(id -> "INSERT INTO shop.orders (id) VALUES (" + id + ")")
                .collect(Collectors.joining("; "));
        scenario.eventually(
                "the rows are written",
                () -> cql(
                        scenario,
                        keyspace("shop", replicas)
                                + "; CREATE TABLE IF NOT EXISTS shop.orders (id int PRIMARY KEY); CONSISTENCY ALL; "
                                + inserts));
    }

    private static void hasAllRows(Scenario scenario) {
        assertThat(cql(scenario, "SELECT id FROM shop.orders")).contains("(" + ROWS + " rows)");
    }

    private static String keyspace(String name, int replicas) {
        return "CREATE KEYSPACE IF NOT EXISTS " + name
                + " WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': " + replicas + "}";
    }

    private static String cql(Scenario scenario, String statements) {
        return scenario.type(FIRST + "cqlsh --connect-timeout=60 --request-timeout=60 -e \"" + statements + "\"");
    }
}
