package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.kube.Await;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

/**
 * The Kubernetes node of the leader loses power and stays away. Writes must continue without help, and the command that {@code doctor}
 * prints must bring the member back on another node.
 */
@Tag("release")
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
    void postgresql() throws IOException {
        check(
                "postgresql",
                Protocol.POSTGRESQL,
                StatefulStack.postgresql("db").memory("512Mi").synchronousReplication());
    }

    @Test
    void valkey() throws IOException {
        check("valkey", Protocol.VALKEY, StatefulStack.valkey("db").replicas(3));
    }

    @Test
    void etcd() throws IOException {
        check("etcd", Protocol.ETCD, StatefulStack.etcd("db"));
    }

    @Test
    void zookeeper() throws IOException {
        check("zookeeper", Protocol.ZOOKEEPER, StatefulStack.zookeeper("db").memory("1Gi"));
    }

    @Test
    void rabbitmq() throws IOException {
        check(
                "rabbitmq",
                Protocol.RABBITMQ,
                StatefulStack.rabbitmq("db").replicas(3).memory("1Gi"));
    }

    @Test
    void kafka() throws IOException {
        check(
                "kafka",
                Protocol.KAFKA,
                StatefulStack.kafka("db").replicas(3).memory("1Gi").topic("orders", 3));
    }

    @Test
    void cassandra() throws IOException {
        check(
                "cassandra",
                Protocol.CASSANDRA,
                StatefulStack.cassandra("db").replicas(3).memory("2Gi"));
    }

    @Test
    void elasticsearch() throws IOException {
        check(
                "elasticsearch",
                Protocol.ELASTICSEARCH,
                StatefulStack.elasticsearch("db").memory("2Gi"));
    }

    /** The settings of elasticsearch.md, with which the kernel notices the loss first. */
    @Test
    void elasticsearchWithKeepalives() throws IOException {
        check(
                "elasticsearch",
                Protocol.ELASTICSEARCH,
                StatefulStack.elasticsearch("db")
                        .memory("2Gi")
                        .config("transport.tcp.keep_idle", "5")
                        .config("transport.tcp.keep_interval", "2")
                        .config("transport.tcp.keep_count", "4"));
    }

    private static void check(String system, Protocol protocol, ServerBase<?> stack) throws IOException {
        String namespace = system + "-lost";
        try (SecuringRun run = new SecuringRun(system, "lost", protocol)) {
            run.manifests(stack, Environment::secure);
            run.stage("the first start", () -> run.command("apply --yes"));
            String node = run.kubectl("get pod " + leader(run, namespace) + " -o jsonpath={.spec.nodeName}");
            run.stage("the application leaves " + node, () -> {
                run.kubectl("cordon " + node);
                run.kubectl("delete pods -l app.kubernetes.io/instance=orders --field-selector spec.nodeName=" + node);
                run.kubectl("rollout status deployment/orders");
            });
            try {
                run.stage("the node is lost", () -> {
                    run.whileNobodyWrites(() -> run.type(POWER_OFF.replace("NODE", node)));
                    // Writes can succeed at first, and stop only when the other members miss their leader.
                    run.kubectl("wait --for=condition=Ready=Unknown --timeout=2m node/" + node);
                });
                run.stage("the node is out of service", () -> {
                    run.type(taint(run, namespace));
                    run.eventually("all members run on the other nodes", () -> {
                        assertThat(run.kubectl("get pods -l apps.kubernetes.io/pod-index -o jsonpath={..nodeName}"))
                                .doesNotContain(node);
                        run.type(SecuringRun.MAIN + "status -n " + namespace);
                    });
                });
            } finally {
                run.run(REPLACE.replace("NODE", node));
            }
            run.finish();
        }
    }

    /** The first pod, in a system without a leader. */
    private static String leader(SecuringRun run, String namespace) {
        String status = Await.success(
                "the stack is healthy",
                Await.LONG,
                Scenario.PAUSE,
                () -> run.type(SecuringRun.MAIN + "status db --format json -n " + namespace));
        var leader = new ObjectMapper().readTree(status).findPath("leader");
        return leader.isNull() ? "db-0" : leader.asString();
    }

    private static String taint(SecuringRun run, String namespace) {
        return Await.success("doctor names the lost node", Await.LONG, Scenario.PAUSE, () -> {
            String report = run.run(SecuringRun.MAIN + "doctor -n " + namespace).out();
            Matcher command = TAINT.matcher(report);
            assertThat(command.find()).as(report).isTrue();
            return command.group();
        });
    }
}
