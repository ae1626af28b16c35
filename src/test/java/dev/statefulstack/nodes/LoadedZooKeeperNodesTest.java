package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.LoadedNodesTest.backUpAndTest;
import static dev.statefulstack.nodes.LoadedNodesTest.checkStatusAndData;
import static dev.statefulstack.nodes.LoadedNodesTest.loseLeader;
import static dev.statefulstack.nodes.LoadedNodesTest.onFullServers;
import static dev.statefulstack.nodes.LoadedNodesTest.replaceLeader;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** ZooKeeper never refuses a write, and its default heap is too small for 1 GB. So that much data needs more memory. */
@Tag("extended")
class LoadedZooKeeperNodesTest {
    @Test
    void with4Gi() throws IOException {
        LoadProfile profile = TestedSystem.ZOOKEEPER.load().withMemory("4Gi").withMegabytes(1000);
        onFullServers(profile, run -> {
            loseLeader(run);
            replaceLeader(run, profile);
            checkStatusAndData(run);
            backUpAndTest(run);
        });
    }
}
