package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.ValkeyNodesTest.SENTINELS;
import static dev.statefulstack.nodes.ValkeyNodesTest.THREE;
import static dev.statefulstack.nodes.ValkeyNodesTest.keepWriting;
import static dev.statefulstack.nodes.ValkeyNodesTest.start;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.compat.LastRelease;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When a replica is promoted, and when writes wait for the primary. Routes and processes are those of the test's own cluster. */
@Tag("extended")
class ValkeyDurabilityNodesTest {
    private static final List<String> PODS = List.of("cache-0", "cache-1", "cache-2");
    private static final String PROMOTE = "statefulstack switchover cache -n production --accept-risk writes-lost";

    /** The commands add the context that they were given. */
    private static final String PRINTED = PROMOTE.replace(" --accept", "( --context \\S+)? --accept");

    @Test
    void onlyALostVolumeOrTheUserReplacesThePrimary() throws IOException {
        GivenCluster.skipTest("it changes routes and signals processes on the host");
        try (Scenario scenario = new Scenario("valkey")) {
            Servers servers = new Servers(scenario, start(scenario, THREE.yaml()));
            String first = servers.primary();

            scenario.expecting(".*")
                    .within(Budget.FAILURE)
                    .restarting(first + "/cache")
                    .stage(
                            "the primary is killed after a stall",
                            () -> servers.withStalledReplicas(() -> scenario.killContainer(first, "cache")));
            assertThat(servers.lostOfStall()).isZero();
            assertThat(servers.primary()).isEqualTo(first);

            scenario.expecting(".*")
                    .within(Budget.AWAITED_PRIMARY)
                    .stage(
                            "the primary stays away after a stall",
                            () -> scenario.withoutNewPods(() -> {
                                servers.withStalledReplicas(() -> scenario.crash(first));
                                for (String command : List.of("status cache", "doctor --ask-servers", "doctor")) {
                                    servers.awaitAdvice(command);
                                }
                                assertThat(servers.primary()).isEqualTo(first);
                            }));
            assertThat(servers.lostOfStall()).isZero();
            assertThat(scenario.type(PROMOTE + " --yes")).contains("is available, so nothing changes");
            assertThat(servers.primary()).isEqualTo(first);

            scenario.expecting(".*")
                    .within(Budget.AWAITED_PRIMARY)
                    .stage(
                            "the user promotes a replica",
                            () -> scenario.withoutNewPods(() -> {
                                scenario.whileNobodyWrites(() -> scenario.crash(first));
                                servers.awaitAdvice("status cache");
                                assertThat(scenario.type(
                                                Pages.block("valkey", PROMOTE).strip() + " --yes"))
                                        .containsPattern("promoted cache-\\d");
                                scenario.awaitWrites();
                            }));
            String second = servers.primary();
            assertThat(second).isNotEqualTo(first);

            scenario.expecting(".*")
                    .within(Budget.FAILURE)
                    .stage(
                            "the primary's volume is gone",
                            () -> scenario.whileNobodyWrites(() -> {
                                scenario.kubectl("delete pvc data-" + second + " --wait=false");
                                scenario.crash(second);
                            }));
            assertThat(servers.primary()).isNotEqualTo(second);
            assertThat(servers.client.insist("read", SENTINELS, "early")).isEqualTo("kept");
        }
    }

    /** The last stage also shows that the stall of the other test can lose writes. */
    @Test
    void theLastReleaseUpgradesAndGoesBack() throws IOException {
        GivenCluster.skipTest("it changes routes and signals processes on the host");
        try (Scenario scenario = new Scenario("valkey")) {
            Servers servers = new Servers(
                    scenario, start(scenario, LastRelease.manifests().get("valkey/three-servers")));

            servers.accept("automatic-failover-ends,network-closes-by-default", "the upgrade", THREE.yaml());
            servers.assertSettings("4", "always");
            servers.accept(
                    "writes-may-be-lost", "mayLoseWrites", THREE.mayLoseWrites().yaml());
            servers.assertSettings("2", "everysec");

            String first = servers.primary();
            scenario.expecting(".*")
                    .mayLoseWrites()
                    .within(Budget.FAILURE)
                    .stage(
                            "the Sentinels fail over again",
                            () -> scenario.withoutNewPods(() -> {
                                servers.withStalledReplicas(() -> scenario.crash(first));
                                scenario.awaitWrites();
                            }));
            assertThat(servers.primary()).isNotEqualTo(first);
            assertThat(servers.lostOfStall()).isPositive();
        }
    }

    private static final class Servers {
        private final Scenario scenario;
        private final Client client;

        /** The key that counted the writes of the last stall, and its last acknowledged value. */
        private String counter = "stall";

        private int acknowledged;

        Servers(Scenario scenario, Client client) {
            this.scenario = scenario;
            this.client = client;
            keepWriting(scenario, client);
        }

        String primary() {
            return ValkeyNodesTest.primary(client);
        }

        /** Cuts the replicas off, and writes before min-replicas-to-write notices. The failure follows at once. */
        void withStalledReplicas(Runnable failure) {
            String primary = primary();
            List<String> replicas = PODS.stream()
                    .filter(pod -> !pod.equals(primary))
                    .map(this::address)
                    .toList();
            counter += "+";
            Routes.without(scenario, Routes.between(List.of(address(primary)), replicas), () -> {
                String replies = scenario.kubectl("exec " + primary + " -- valkey-cli -r 100 incr " + counter);
                acknowledged = (int)
                        replies.lines().filter(line -> line.matches("\\d+")).count();
                assertThat(acknowledged).as(replies).isPositive();
                failure.run();
            });
        }

        int lostOfStall() {
            String value = client.insist("read", SENTINELS, counter);
            int lost = acknowledged - (value.equals("null") ? 0 : Integer.parseInt(value));
            scenario.say("lost " + lost + " of " + acknowledged + " writes of the stall");
            return lost;
        }

        void awaitAdvice(String command) {
            scenario.eventually(
                    command + " prints the promotion",
                    () -> assertThat(scenario.ask(command + " -n production")
                                    .out()
                                    .replaceAll("\\s+", " "))
                            .containsPattern(PRINTED));
        }

        /** Applies manifests that {@code apply} refuses until the user accepts this risk. */
        void accept(String risk, String stage, String yaml) {
            String apply = "statefulstack apply --yes --prune " + scenario.file("manifests.yaml", yaml);
            var refused = scenario.run(apply + " 2>&1");
            assertThat(refused.out()).contains("--accept-risk " + risk, ".mayLoseWrites()");
            assertThat(refused.exitCode()).isOne();
            scenario.stage(stage, () -> scenario.type(apply + " --accept-risk " + risk + " 2>&1 | tee -a apply.log"));
        }

        void assertSettings(String quorum, String fsync) {
            for (String pod : PODS) {
                assertThat(scenario.kubectl("exec " + pod + " -- valkey-cli config get appendfsync"))
                        .contains(fsync);
                assertThat(scenario.kubectl("exec " + pod.replace("-", "-sentinel-")
                                + " -- valkey-cli -p 26379 sentinel master cache"))
                        .contains("\nquorum\n" + quorum + "\n");
            }
        }

        private String address(String pod) {
            return scenario.kubectl("get pod " + pod + " -o jsonpath={.status.podIP}");
        }
    }
}
