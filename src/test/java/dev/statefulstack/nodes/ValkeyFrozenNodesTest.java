package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.ValkeyNodesTest.SENTINELS;
import static dev.statefulstack.nodes.ValkeyNodesTest.primary;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.valkey.ValkeyStack;
import java.io.IOException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A primary whose process is stopped: its port still accepts connections, and nothing answers. */
@Tag("extended")
class ValkeyFrozenNodesTest {
    private static final String PROXY = "cache-proxy.production.svc.cluster.local:6379";
    private static final ValkeyStack PROXIED = StatefulStack.valkey("cache")
            .namespace("production")
            .replicas(3)
            .mayLoseWrites()
            .proxy("haproxy:3.2");

    @Test
    void aFrozenPrimaryIsReplacedAndRejoins() throws IOException {
        try (Scenario scenario = new Scenario("valkey", "valkey-helpers");
                Freezes freezes = new Freezes(scenario, PROXIED)) {
            freezes.thawAfterFailover();
            freezes.stayFrozen();
        }
    }

    /** Here the thawed primary accepts writes until Sentinel demotes it, so the proxies must not return to it. */
    @Test
    void theProxiesOfACacheDoNotReturnToAThawedPrimary() throws IOException {
        try (Scenario scenario = new Scenario("valkey", "valkey-helpers");
                Freezes freezes = new Freezes(scenario, PROXIED.withoutDisk())) {
            freezes.thawAfterFailover();
        }
    }

    /** One client writes through the Sentinels, and one through the proxies. */
    private static final class Freezes implements AutoCloseable {
        private final Scenario scenario;
        private final Client client;
        private final Writes proxied;

        Freezes(Scenario scenario, ValkeyStack stack) throws IOException {
            GivenCluster.skipTest("it signals a process of the host");
            this.scenario = scenario;
            scenario.start(stack.yaml());
            String password = scenario.secret("cache", "password");
            client = scenario.client("redis", password);
            Client plain = scenario.client("redis", password);
            scenario.eventually("the Sentinels agree", () -> ValkeyNodesTest.allAgree(client));
            scenario.afterEachStage(() -> ValkeyNodesTest.allAgree(client));
            scenario.keepWriting(
                    number -> client.ask("write", SENTINELS, number, "x"), () -> client.ask("keys", SENTINELS));
            proxied = new Writes(
                    number -> plain.ask("write", PROXY, number, "x"), () -> plain.ask("keys", PROXY), 1_000_000);
            proxied.longestWait();
        }

        void thawAfterFailover() {
            String pod = primary(client);
            freeze("a frozen primary thaws", pod, pid -> scenario.type("kill -CONT " + pid));
            assertThat(status(pod, "restartCount")).isEqualTo("0");
        }

        void stayFrozen() {
            String pod = primary(client);
            scenario.expecting("the kubelet keeps restarting the container cache, because its liveness probe fails")
                    .restarting(pod + "/cache");
            freeze("a primary stays frozen", pod, pid -> {
                long begin = System.nanoTime();
                scenario.type("kubectl -n production wait pod/" + pod
                        + " --for=jsonpath='{.status.containerStatuses[0].restartCount}'=1 --timeout=5m");
                scenario.say("restarted %.0f s after the failover".formatted((System.nanoTime() - begin) / 1e9));
            });
        }

        /** @param afterFailover gets the process ID once both clients write again */
        private void freeze(String what, String pod, Consumer<String> afterFailover) {
            String node = scenario.type("kubectl -n production get pod " + pod + " -o jsonpath={.spec.nodeName}");
            String pid = scenario.type("cat /run/" + node + "/containerd/*/k8s.io/"
                    + status(pod, "containerID").replace("containerd://", "") + "/init.pid");
            assertThat(scenario.type("cat /proc/" + pid + "/comm")).startsWith("valkey-server");
            // Replication is asynchronous, and the server may stop between its answer and its message to the replicas.
            scenario.mayLoseWrites().within(Budget.FAILURE).stage(what, () -> {
                proxied.begin();
                int before = scenario.acknowledged();
                scenario.type("kill -STOP " + pid);
                scenario.eventually("both clients write to a new primary", () -> {
                    assertThat(primary(client)).isNotEqualTo(pod);
                    assertThat(scenario.acknowledged()).isGreaterThan(before + 10);
                });
                proxied.longestWait();
                afterFailover.accept(pid);
                scenario.eventually(
                        "the former primary is a replica",
                        () -> assertThat(scenario.type(
                                        "kubectl -n production exec " + pod + " -- valkey-cli info replication"))
                                .contains("master_host:" + primary(client) + ".", "master_link_status:up"));
            });
            double wait = proxied.longestWait();
            int lost = proxied.lost().size();
            scenario.say(what
                    + ", through the proxies: longest wait %.1f s; lost %d of %d"
                            .formatted(wait, lost, proxied.acknowledged()));
            assertThat(wait).isLessThan(30);
            assertThat(lost).isLessThanOrEqualTo(1);
        }

        private String status(String pod, String field) {
            return scenario.type("kubectl -n production get pod " + pod + " -o 'jsonpath={.status.containerStatuses[0]."
                    + field + "}'");
        }

        @Override
        public void close() {
            proxied.stop();
        }
    }
}
