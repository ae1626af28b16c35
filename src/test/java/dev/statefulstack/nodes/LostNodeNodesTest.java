package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.Await;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The Kubernetes node of the leader loses power and stays away. Writes must continue without help, and the command that {@code doctor}
 * prints must bring the member back on another node.
 */
@Tag("extended")
class LostNodeNodesTest {
    private static final Pattern TAINT = Pattern.compile("kubectl .*taint node .*");

    /** The routes go first: a machine without power closes no connection. All kubelets share one network, so this one is paused. */
    private static final String POWER_OFF = """
            pkill -STOP -f '^\\S*cluster kubelet .*--hostname-override=NODE '
            kubectl get pods -A --field-selector spec.nodeName=NODE,status.phase=Running --no-headers -o custom-columns=:.status.podIP >lost
            while read -r address; do ip rule add from "$address" blackhole; ip rule add to "$address" blackhole; done <lost
            for file in /run/NODE/containerd/*/k8s.io/*/init.pid; do kill -KILL "$(cat "$file")" || true; done
            """;

    /** Only so that the next test has three nodes. */
    private static final String REPLACE = """
            while read -r address; do ip rule del from "$address" blackhole; ip rule del to "$address" blackhole; done <lost
            pkill -CONT -f '^\\S*cluster kubelet .*--hostname-override=NODE '
            kubectl taint node NODE node.kubernetes.io/out-of-service- || true
            kubectl uncordon NODE
            kubectl wait --for=condition=Ready --timeout=5m node/NODE
            """;

    @Test
    void kafka() throws IOException {
        check(TestedSystem.KAFKA);
    }

    @Test
    void postgresql() throws IOException {
        check(TestedSystem.POSTGRESQL);
    }

    @Test
    void rabbitmq() throws IOException {
        check(TestedSystem.RABBITMQ);
    }

    @Test
    void valkey() throws IOException {
        check(TestedSystem.VALKEY);
    }

    @Test
    void cassandra() throws IOException {
        check(TestedSystem.CASSANDRA);
    }

    @Test
    void elasticsearch() throws IOException {
        check(TestedSystem.ELASTICSEARCH);
    }

    @Test
    void zookeeper() throws IOException {
        check(TestedSystem.ZOOKEEPER);
    }

    @Test
    void etcd() throws IOException {
        check(TestedSystem.ETCD);
    }

    private static void check(TestedSystem system) throws IOException {
        Budget budget = system.isOneOf(TestedSystem.RABBITMQ) ? Budget.SILENT_PEER : Budget.FAILURE;
        try (Scenario scenario = RunningStack.newScenario(system, "lost")) {
            RunningStack running = new RunningStack(scenario, system);
            // By default, Valkey waits for its primary: see ValkeyDurabilityNodesTest.
            running.start(
                    system.stack(),
                    shop -> system == TestedSystem.VALKEY ? shop.secure().mayLoseWrites() : shop.secure());
            String node = scenario.kubectl("get pod " + running.leader() + " -o jsonpath={.spec.nodeName}");
            scenario.stage("the application leaves the node", () -> {
                scenario.kubectl("cordon " + node);
                scenario.kubectl(
                        "delete pods -l app.kubernetes.io/instance=orders --field-selector spec.nodeName=" + node);
                scenario.kubectl("rollout status deployment/orders");
            });
            try {
                scenario.within(budget).stage("the node is lost", () -> {
                    scenario.whileNobodyWrites(() -> scenario.type(POWER_OFF.replace("NODE", node)));
                    // Writes can succeed at first, and stop only when the other members miss their leader.
                    scenario.kubectl("wait --for=condition=Ready=Unknown --timeout=2m node/" + node);
                });
                scenario.within(Budget.FAILURE).stage("the node is out of service", () -> {
                    scenario.type(taint(scenario));
                    scenario.eventually("all members run on the other nodes", () -> {
                        assertThat(scenario.kubectl(
                                        "get pods -l apps.kubernetes.io/pod-index -o jsonpath={..nodeName}"))
                                .doesNotContain(node);
                        scenario.type(NamespaceAdmin.MAIN + "status -n " + scenario.namespace);
                    });
                });
            } finally {
                scenario.run(REPLACE.replace("NODE", node));
            }
            running.checkNothingIsLeft();
        }
    }

    private static String taint(Scenario scenario) {
        return Await.success("doctor names the lost node", Await.LONG, Scenario.PAUSE, () -> {
            String report = scenario.run(NamespaceAdmin.MAIN + "doctor -n " + scenario.namespace)
                    .out();
            Matcher command = TAINT.matcher(report);
            assertThat(command.find()).as(report).isTrue();
            return command.group();
        });
    }
}
