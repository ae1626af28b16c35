package dev.statefulstack.nodes;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.kube.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plants each of {@link Mistakes}, and sees the servers fail. {@code -Dmistakes.only=REGEX} selects by a part of the name. */
@Tag("extended")
class MistakesNodesTest {
    private static final String KUBECTL = "kubectl -n production ";
    private static final String SERVERS = " -l apps.kubernetes.io/pod-index";
    private static final String KAFKA = "kafka.production.svc.cluster.local:9092";
    private static final String CASSANDRA = "cassandra.production.svc.cluster.local";
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final int ROWS = 100;

    static List<Mistake> mistakes() {
        Pattern only = Pattern.compile(System.getProperty("mistakes.only", ""));
        return Mistakes.ALL.stream()
                .filter(mistake -> only.matcher(mistake.name()).find())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void theServersFail(Mistake mistake) throws IOException {
        long begin = System.nanoTime();
        try (Scenario scenario = new Scenario(mistake.good().images())) {
            switch (mistake.symptom()) {
                case NO_START -> {
                    scenario.apply(mistake.bad());
                    doesNotStart(scenario, mistake);
                }
                case NO_START_BEHIND_THE_GATE -> {
                    scenario.apply(mistake.bad());
                    skipTheGate(scenario, mistake.good().pod());
                    doesNotStart(scenario, mistake);
                }
                case NO_SECOND_LEADER -> hasNoSecondLeader(scenario, mistake);
                case MISSING_ROWS -> missesRows(scenario, mistake);
                case SEPARATE_CLUSTERS -> formsSeparateClusters(scenario, mistake);
            }
            scenario.say(
                    mistake + ": " + Duration.ofNanos(System.nanoTime() - begin).toSeconds() + " s");
        }
    }

    private static void doesNotStart(Scenario scenario, Mistake mistake) {
        awaitLog(scenario, mistake.good().pod(), mistake.says());
        assertThat(scenario.type(KUBECTL + "get pods -o jsonpath={..containerStatuses[*].ready}" + SERVERS))
                .contains("false")
                .doesNotContain("true");
    }

    /** Every pod waits at the gate, and then gets the command that the gate's message offers. */
    private static void skipTheGate(Scenario scenario, String firstPod) {
        String waits = "(touch \\S+/start).*this volume is empty; waiting for";
        String command = awaitLog(scenario, firstPod, waits).group(1);
        List<String> pods = servers(scenario);
        pods.forEach(pod -> awaitLog(scenario, pod, waits));
        pods.forEach(pod -> scenario.type(KUBECTL + "exec " + pod + " -- " + command));
    }

    private static void hasNoSecondLeader(Scenario scenario, Mistake mistake) throws IOException {
        start(scenario, mistake.bad());
        Client client = scenario.client("kafka");
        client.insist("create", KAFKA, "before");
        // Followers fetch, so voter 1 counts under a leader that it reaches. Nobody reaches it as a leader, or asks for
        // its vote.
        String leader = Await.success("a voter that the others reach leads", LIMIT, Scenario.PAUSE, () -> {
            String id = client.ask("quorum", KAFKA).replaceFirst("leader=(\\d+) .*", "$1");
            assertThat(id).isIn("0", "2");
            return id;
        });
        // Without its StatefulSet, the pod does not return.
        scenario.type(KUBECTL + "delete statefulset kafka --cascade=orphan\n" + KUBECTL
                + "delete pod --grace-period=1 kafka-" + leader);
        awaitLog(scenario, leader.equals("0") ? "kafka-2" : "kafka-0", mistake.says());
        assertThatThrownBy(() -> client.ask("create", KAFKA, "after")).hasMessageContaining("TimeoutException");
    }

    private static void missesRows(Scenario scenario, Mistake mistake) throws IOException {
        start(scenario, mistake.running());
        Client client = scenario.client("cassandra");
        Consumer<String> run = cql -> client.insist("query-in-session", CASSANDRA, "dc1", "ONE", cql);
        run.accept(
                "CREATE KEYSPACE IF NOT EXISTS shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1}");
        run.accept("CREATE TABLE IF NOT EXISTS shop.orders (id int PRIMARY KEY)");
        run.accept(IntStream.range(0, ROWS)
                .mapToObj(id -> "INSERT INTO shop.orders (id) VALUES (" + id + ");")
                .collect(joining("", "BEGIN UNLOGGED BATCH ", " APPLY BATCH")));
        assertThat(rows(client)).isEqualTo(ROWS);

        scenario.apply(mistake.bad());
        awaitLog(scenario, "cassandra-1", mistake.says());
        // Only a read that succeeds counts.
        Await.success(
                "reads miss rows",
                LIMIT,
                Scenario.PAUSE,
                () -> assertThat(rows(client)).isBetween(1, ROWS - 1));
    }

    private static int rows(Client client) {
        return client.ask("query-in-session", CASSANDRA, "dc1", "ONE", "SELECT id FROM shop.orders")
                .split(",", -1)
                .length;
    }

    private static void formsSeparateClusters(Scenario scenario, Mistake mistake) {
        start(scenario, mistake.bad());
        assertThat(servers(scenario))
                .hasSize(2)
                .allSatisfy(pod -> assertThat(scenario.type(KUBECTL + "exec " + pod + " -- nodetool status")
                                .lines())
                        .filteredOn(line -> line.matches("[UD][NLJM] .*"))
                        .hasSize(1));
    }

    private static void start(Scenario scenario, String yaml) {
        scenario.apply(yaml);
        scenario.type("replicas=$(" + KUBECTL + "get statefulsets -o jsonpath={.items[0].spec.replicas})\n" + KUBECTL
                + "wait statefulsets --all --for=jsonpath={.status.readyReplicas}=$replicas --timeout=10m");
    }

    private static List<String> servers(Scenario scenario) {
        return scenario.type(KUBECTL + "get pods -o name" + SERVERS).lines().toList();
    }

    /** Also reads the previous container's log, because the server may exit. */
    private static MatchResult awaitLog(Scenario scenario, String pod, String regex) {
        Pattern pattern = Pattern.compile(regex, Pattern.DOTALL);
        String logs = KUBECTL + "logs " + pod;
        return Await.success(pod + " logs " + regex, LIMIT, Duration.ofSeconds(3), () -> {
            String log = scenario.run(logs + " --previous || true\n" + logs).out();
            return pattern.matcher(log)
                    .results()
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(log.substring(Math.max(0, log.length() - 3000))));
        });
    }
}
