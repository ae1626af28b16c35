package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.LoadedNodesTest.backUpAndTest;
import static dev.statefulstack.nodes.LoadedNodesTest.checkStatusAndData;
import static dev.statefulstack.nodes.LoadedNodesTest.drain;
import static dev.statefulstack.nodes.LoadedNodesTest.onFullServers;
import static dev.statefulstack.nodes.LoadedNodesTest.rollByApply;
import static dev.statefulstack.nodes.LoadedNodesTest.rollByKubectl;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Stages of {@link LoadedNodesTest} for a Valkey whose memory is not today's default. */
@Tag("release")
class LoadedValkeyNodesTest {
    @Test
    void with4Gi() throws IOException {
        onFullServers(LoadProfile.VALKEY.withMemory("4Gi"), run -> {
            run.stage("drain", () -> drain(run.scenario, run.leader()));
            checkStatusAndData(run);
            backUpAndTest(run);
        });
    }

    @Test
    void upgradeByApply() throws IOException {
        try (LoadedRun run = new LoadedRun(LoadProfile.VALKEY)) {
            FormerValkey former = new FormerValkey(run);
            former.startAndFill();
            // Without load: it makes the former primary rewrite its files, and that fork does not always fit its
            // memory.
            run.scenario.stage("refused upgrade", former::assertSameMemoryIsRefused);
            rollByApply(run);
            checkStatusAndData(run);
        }
    }

    @Test
    void upgradeByKubectl() throws IOException {
        try (LoadedRun run = new LoadedRun(LoadProfile.VALKEY)) {
            new FormerValkey(run).startAndFill();
            rollByKubectl(run);
            checkStatusAndData(run);
        }
    }
}
