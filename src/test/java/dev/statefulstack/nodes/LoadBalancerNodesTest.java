package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.ServerBase;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A client that is no pod connects through {@code external}. The test gives the Service its address, as a load balancer's controller
 * would. The servers run on the one node whose kube-proxy the test cluster has.
 */
@Tag("extended")
class LoadBalancerNodesTest {
    private static final String HOST = "server.example.com";
    private static final String BALANCER = "10.201.0.1";
    private static final String ADMITTED = "10.201.0.2";
    private static final String OTHER = "10.201.0.3";

    /** A network namespace inside the cluster's own, whose only link leads to the nodes. */
    private static final String OUTSIDE = """
            ip netns add outside
            ip link add outside type veth peer name eth0 netns outside
            ip addr add %1$s/24 dev outside
            ip link set outside up
            for address in %2$s %3$s; do ip -n outside addr add $address/24 dev eth0; done
            ip -n outside link set eth0 up
            ip -n outside route add 10.200.0.1 via %1$s
            kubectl -n production patch service/db-external --subresource=status \\
              -p '{"status": {"loadBalancer": {"ingress": [{"ip": "%1$s"}]}}}'
            """.formatted(BALANCER, ADMITTED, OTHER);

    @Test
    void postgresql() throws IOException {
        PostgreSqlStack db =
                onFirstNode(StatefulStack.postgresql("db").replicas(2)).backup(BackupRun.STORE);
        try (BackupRun run = new BackupRun("postgresql")) {
            check(run.scenario, db, db.external(HOST, ADMITTED + "/32"), 5432, "-starttls postgres");
            PostgreSqlMembers members = new PostgreSqlMembers(run.scenario, "db");
            for (String pod : List.of("db-1", "db-0")) {
                members.handOverTo(pod);
                run.scenario.eventually(
                        "the Service leads to " + pod,
                        () -> assertThat(run.scenario.type("kubectl -n production get endpointslices"
                                        + " -l kubernetes.io/service-name=db-external -o jsonpath={..targetRef.name}"))
                                .isEqualTo(pod));
            }
        }
    }

    @Test
    void rabbitmq() throws IOException {
        RabbitMqStack db = onFirstNode(StatefulStack.rabbitmq("db").replicas(1));
        try (Scenario scenario = new Scenario("rabbitmq")) {
            check(scenario, db, db.external(HOST, ADMITTED + "/32"), 5671, "");
        }
    }

    private static <S extends ServerBase<S>> S onFirstNode(S stack) {
        GivenCluster.skipTest("it adds a host to the nodes' network");
        return stack.namespace(Namespace.NAME)
                .cpu("100m")
                .memory("1Gi")
                .secure()
                .nodeSelector("kubernetes.io/hostname", "node-0");
    }

    private static void check(Scenario scenario, AnyStack internal, AnyStack external, int port, String options) {
        scenario.start(internal.yaml());
        scenario.update("the load balancer", external.yaml());
        scenario.file("ca.crt", scenario.secret("db-tls", "'ca\\.crt'"));
        String nodePort = scenario.type("kubectl -n production get service/db-external -o jsonpath={..nodePort}");
        try {
            scenario.type(OUTSIDE);
            // Only the NetworkPolicy guards the node port.
            for (String address : List.of(BALANCER + ":" + port, "10.200.0.1:" + nodePort)) {
                String connect =
                        "ip netns exec outside timeout 8 openssl s_client -brief -CAfile ca.crt -verify_return_error"
                                + " -verify_hostname " + HOST + " -connect " + address + " " + options
                                + " </dev/null 2>&1 -bind ";
                scenario.eventually(
                        "the client verifies the server at " + address,
                        () -> assertThat(scenario.run(connect + ADMITTED + ":0").out())
                                .contains("Verified peername: " + HOST));
                assertThat(scenario.run(connect + OTHER + ":0").exitCode())
                        .as("the exit code of timeout")
                        .isEqualTo(124);
            }
        } finally {
            scenario.run("ip netns delete outside");
        }
    }
}
