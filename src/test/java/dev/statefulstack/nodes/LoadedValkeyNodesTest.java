package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.LoadedNodesTest.backUpAndTest;
import static dev.statefulstack.nodes.LoadedNodesTest.checkStatusAndData;
import static dev.statefulstack.nodes.LoadedNodesTest.drain;
import static dev.statefulstack.nodes.LoadedNodesTest.onFullServers;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Stages of {@link LoadedNodesTest} for a Valkey whose memory is not today's default. */
@Tag("extended")
class LoadedValkeyNodesTest {
    @Test
    void with4Gi() throws IOException {
        onFullServers(TestedSystem.VALKEY.load().withMemory("4Gi"), run -> {
            run.scenario.stage("refused smaller memory", () -> assertSmallerMemoryIsRefused(run.scenario));
            run.stage("drain", () -> drain(run.scenario, run.leader()));
            checkStatusAndData(run);
            backUpAndTest(run);
        });
    }

    private static void assertSmallerMemoryIsRefused(Scenario scenario) {
        String generations = "get statefulsets -o jsonpath={..metadata.generation}";
        String before = scenario.kubectl(generations);
        String file = scenario.file(
                "refused.yaml", TestedSystem.VALKEY.load().withMemory("1Gi").yaml(scenario.namespace, 0));

        var result = scenario.run("statefulstack apply --yes " + file + " 2>&1 | tee -a apply.log");

        assertThat(result.out()).contains("too much for a maxmemory of 365Mi", "fix: raise .memory(size)");
        assertThat(result.exitCode()).isOne();
        assertThat(scenario.kubectl(generations)).isEqualTo(before);
        // The former manifests end the refused operation, which status would report.
        scenario.type("statefulstack apply --yes manifests.yaml 2>&1 | tee -a apply.log");
    }
}
