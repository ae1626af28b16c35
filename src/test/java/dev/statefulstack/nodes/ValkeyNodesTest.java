package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.valkey.ValkeyStack;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Valkey with its Sentinels on real nodes. */
class ValkeyNodesTest {
    private static final String SENTINELS = "cache@cache-sentinel.production.svc.cluster.local:26379";
    private static final ValkeyStack THREE =
            StatefulStack.valkey("cache").namespace("production").replicas(3);

    @Test
    void whatIsPlannedLosesNoWrite() throws IOException {
        try (Scenario scenario = new Scenario("valkey")) {
            Client client = start(scenario);
            keepWriting(scenario, client);
            // First, while that member is the primary.
            scenario.mayLoseWrites().loseDisk("cache-0");
            scenario.mayLoseWrites().deleteByForce(primary(client));
            scenario.drainNodeOf(primary(client));
            scenario.update("an update", THREE.memory("768Mi").yaml());
            assertThat(client.insist("read", SENTINELS, "early")).isEqualTo("kept");
        }
    }

    @Test
    @Tag("release")
    void anotherPasswordAndARestart() throws IOException {
        try (Scenario scenario = new Scenario("valkey")) {
            start(scenario);
            scenario.type(Pages.block("valkey", "patch secret"));
            scenario.update(
                    "another password", THREE.password("cache", "password-2").yaml());
            Client client = scenario.client("redis", scenario.secret("cache", "password-2"));
            keepWriting(scenario, client);
            scenario.stage(
                    "a restart",
                    () -> scenario.type(Pages.block("valkey", "rollout restart")
                            + "kubectl -n production rollout status statefulset"));
            scenario.loseDisk("cache-sentinel-0");
            assertThat(client.insist("read", SENTINELS, "early")).isEqualTo("kept");
        }
    }

    private static Client start(Scenario scenario) throws IOException {
        scenario.type(Pages.block("valkey", "create secret"));
        scenario.start(Golden.read("valkey", "three-servers"));
        Client client = scenario.client("redis", scenario.secret("cache", "password"));
        client.insist("write", SENTINELS, "early", "kept");
        return client;
    }

    private static void keepWriting(Scenario scenario, Client client) {
        scenario.eventually("the Sentinels agree", () -> allAgree(client));
        scenario.afterEachStage(() -> allAgree(client));
        scenario.keepWriting(
                number -> client.ask("write", SENTINELS, number, "x"), () -> client.ask("keys", SENTINELS));
    }

    /** Each Sentinel knows the same primary, two replicas, and the two others. */
    private static void allAgree(Client client) {
        String primary = primary(client);
        for (int i = 0; i < 3; i++) {
            String sentinel =
                    "cache@cache-sentinel-" + i + ".cache-sentinel-headless.production.svc.cluster.local:26379";
            assertThat(client.ask("known", sentinel)).startsWith(primary + ".").endsWith(" 2 2");
        }
    }

    private static String primary(Client client) {
        return client.insist("primary", SENTINELS).replaceFirst("\\..*", "");
    }
}
