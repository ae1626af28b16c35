package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.PostgreSqlMembers.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.postgresql.PostgreSqlStack;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A primary that is killed, or loses parts of the network. Routes and processes are those of the test's own cluster. */
@Tag("extended")
class PostgreSqlCutOffNodesTest {
    private static final List<String> PODS = List.of("shop-0", "shop-1", "shop-2");
    private static final String ADDRESS = ".status.podIP";
    private static final String NODE = ".spec.nodeName";
    private static final String SILENT = ".*node.*";

    @Test
    void asynchronous() throws IOException {
        suffer(SHOP.mayLoseWrites(), Scenario::mayLoseWrites);
    }

    @Test
    void synchronousReplication() throws IOException {
        suffer(SHOP, UnaryOperator.identity());
    }

    private static void suffer(PostgreSqlStack stack, UnaryOperator<Scenario> promise) throws IOException {
        GivenCluster.skipTest("it changes routes and signals processes on the host");
        try (Scenario scenario = new Scenario("postgresql")) {
            PostgreSqlMembers members = PostgreSqlMembers.start(scenario, stack.yaml(), stack.clientView());
            promise.apply(scenario)
                    .expecting("the container shop ")
                    .within(Budget.FAILURE)
                    .restarting(members.primary() + "/shop")
                    .stage("the primary is killed", () -> kill(scenario, members));
            promise.apply(scenario).deleteByForce(members.primary());

            // The client's commands go through the kubelet of node-0.
            String primary = PODS.stream()
                    .filter(pod -> !members.field(pod, NODE).equals("node-0"))
                    .findFirst()
                    .orElseThrow();
            scenario.stage("a switchover", () -> members.handOverTo(primary));
            String address = members.field(primary, ADDRESS);
            String node = members.field(primary, NODE);
            List<String> all =
                    PODS.stream().map(pod -> members.field(pod, ADDRESS)).toList();

            scenario.stage(
                    "the API server is away for a minute",
                    () -> Routes.without(
                            scenario, all.stream().map(Routes::fromApiServer).toList(), () -> {
                                scenario.type("sleep 60");
                                assertThat(scenario.type("kubectl -n production logs " + primary))
                                        .contains("because failsafe mode is enabled");
                                awaitWrite(scenario, members, address::equals);
                            }));

            scenario.expecting(SILENT)
                    .within(Budget.FAILURE)
                    .stage(
                            "the primary's node loses the API server",
                            () -> silent(scenario, node, List.of(Routes.fromApiServer(address)), () -> {
                                scenario.eventually(
                                        "Kubernetes gives the pod up",
                                        () -> assertThat(members.field(
                                                        primary, ".status.conditions[?(@.type==\"Ready\")].status"))
                                                .isEqualTo("False"));
                                scenario.type("sleep 10");
                                awaitWrite(scenario, members, address::equals);
                            }));

            List<String> routes = new ArrayList<>(List.of(Routes.fromApiServer(address)));
            routes.addAll(Routes.between(
                    List.of(address),
                    all.stream().filter(other -> !other.equals(address)).toList()));
            promise.apply(scenario)
                    .expecting(SILENT)
                    .within(Budget.FAILURE)
                    .stage(
                            "only clients reach the primary",
                            () -> silent(scenario, node, routes, () -> {
                                long cut = System.nanoTime();
                                scenario.eventually(
                                        "the Service drops it",
                                        () -> assertThat(
                                                        scenario.type(
                                                                "kubectl -n production get endpointslices -l kubernetes.io/service-name=shop -o jsonpath='{..targetRef.name}'"))
                                                .doesNotContain(primary));
                                long dropped = System.nanoTime();
                                awaitWrite(scenario, members, other -> !other.equals(address));
                                System.out.printf(
                                        "postgresql on real nodes: the old primary acknowledged for %.1f s, and left the Service after %.1f s%n",
                                        (members.lastWrites.getOrDefault(address, cut) - cut) / 1e9,
                                        (dropped - cut) / 1e9);
                            }));
        }
    }

    /** All processes of a container end with its first one. */
    private static void kill(Scenario scenario, PostgreSqlMembers members) {
        String pod = members.primary();
        String container =
                members.field(pod, ".status.containerStatuses[0].containerID").replace("containerd://", "");
        scenario.type("kill -KILL $(cat /run/" + members.field(pod, NODE) + "/containerd/*/k8s.io/" + container
                + "/init.pid)");
        scenario.eventually(
                "it starts again",
                () -> assertThat(members.field(pod, ".status.containerStatuses[0].restartCount"))
                        .isNotEqualTo("0"));
    }

    private static void awaitWrite(Scenario scenario, PostgreSqlMembers members, Predicate<String> server) {
        long now = System.nanoTime();
        scenario.eventually(
                "a write is acknowledged",
                () -> assertThat(members.lastWrites.entrySet())
                        .anyMatch(write -> server.test(write.getKey()) && write.getValue() > now));
    }

    /** All kubelets share one network, so this one is paused instead. */
    private static void silent(Scenario scenario, String node, List<String> routes, Runnable meanwhile) {
        String kubelet = scenario.type("pgrep -f '^\\S*cluster kubelet .*--hostname-override=" + node + " '")
                .strip();
        scenario.type("kill -STOP " + kubelet);
        try {
            Routes.without(scenario, routes, meanwhile);
        } finally {
            scenario.type("kill -CONT " + kubelet);
        }
    }
}
