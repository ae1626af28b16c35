package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** ZooKeeper on real nodes. */
class ZooKeeperNodesTest {
    private static final String SERVICE = "zookeeper.production.svc.cluster.local:2181";
    private static final ZooKeeperStack THREE =
            StatefulStack.zookeeper("zookeeper").namespace("production");

    @Test
    void noAcknowledgedWriteIsLost() throws IOException {
        try (Scenario scenario = new Scenario("zookeeper")) {
            Client client = start(scenario);
            scenario.afterEachStage(() -> followers(client, 2));
            scenario.deleteByForce(leader(client));
            scenario.drainNodeOf(leader(client));
            scenario.updateByHand("an update", THREE.memory("1536Mi").yaml());
            scenario.loseDisk("zookeeper-0");
        }
    }

    @Test
    @Tag("release")
    void itGrowsAndShrinks() throws IOException {
        try (Scenario scenario = new Scenario("zookeeper")) {
            Client client = start(scenario);
            scenario.afterEachStage(() -> followers(client, 3));
            scenario.updateWithKills("a fourth server", THREE.replicas(4).yaml(), "--for=delete");
            scenario.afterEachStage(() -> followers(client, 2));
            scenario.update("three again", THREE.yaml());
        }
    }

    @Test
    @Tag("release")
    void oneServerBecomesThree() throws IOException {
        try (Scenario scenario = new Scenario("zookeeper")) {
            Client client = start(scenario, THREE.replicas(1).yaml());
            scenario.afterEachStage(() -> followers(client, 1));
            scenario.update(
                    "a second server",
                    THREE.replicas(2)
                            .allow("quorum-too-small", "on the way to three")
                            .yaml());
            scenario.afterEachStage(() -> followers(client, 2));
            scenario.update("a third server", THREE.yaml());
        }
    }

    @Test
    @Tag("release")
    void severeFailures() throws IOException {
        try (Scenario scenario = new Scenario("zookeeper")) {
            ZooKeeperStack small = THREE.storage("1Gi");
            Failures failures = new Failures(scenario, "zookeeper");
            failures.useDisksThatCanFill("1Gi");
            Client client = start(scenario, small.yaml());
            scenario.afterEachStage(() -> followers(client, 2));
            failures.allVolumesFull(() -> client.flood("write", SERVICE, "/ballast"));
            failures.twoDisksLost();
            failures.twoDisksLostEmptyPairFirst();
            failures.badChangeAndRevert(small.env("ZOO_TICK_TIME", "2s").yaml(), small.yaml());
        }
    }

    @Test
    void itRunsAsAnyUserThatTheClusterGives() throws IOException {
        try (Scenario scenario = new Scenario("zookeeper")) {
            OpenShiftNodesTest.start(scenario, THREE.replicas(1));
        }
    }

    private static Client start(Scenario scenario) throws IOException {
        return start(scenario, Golden.read("zookeeper", "three-servers"));
    }

    private static Client start(Scenario scenario, String yaml) throws IOException {
        scenario.start(yaml);
        Client writer = scenario.client("zookeeper");
        scenario.keepWriting(
                number -> writer.ask("put", SERVICE, "/" + number), () -> writer.ask("children", SERVICE, "/"));
        return scenario.client("zookeeper");
    }

    private static void followers(Client client, int number) {
        assertThat(client.ask("mntr", host(leader(client)))).contains("zk_synced_followers\t" + number);
    }

    private static String leader(Client client) {
        return Stream.of("zookeeper-0", "zookeeper-1", "zookeeper-2", "zookeeper-3")
                .filter(pod -> client.ask("srvr", host(pod)).contains("Mode: leader"))
                .findFirst()
                .orElseThrow();
    }

    private static String host(String pod) {
        return pod + ".zookeeper-headless.production.svc.cluster.local";
    }
}
