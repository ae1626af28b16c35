package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.SegmentStage.optional;

import dev.statefulstack.StatefulStack;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Volume expansion and {@code replace} on secure stacks with several StatefulSets. No acknowledged write is lost. */
@Tag("extended")
class TopologiesNodesTest {
    @Test
    void kafkaWithDedicatedControllersAndRacks() throws IOException {
        var db = StatefulStack.kafka("db")
                .replicas(3)
                .memory("1Gi")
                .dedicatedControllers(3)
                .controllerSize("100m", "1Gi", "1Gi")
                .kubernetesVersion("1.35")
                .racksFromZones()
                .topic("orders", 3);
        RunningStack.runSegment(
                TestedSystem.KAFKA,
                "topology",
                db.storage("20Gi"),
                List.of(
                        optional("larger volumes", run -> new DataMoves(run).expand(db, 3)),
                        MovingStages.replace("replace a controller", "db-controller-0", true),
                        MovingStages.replace("replace a broker", "db-broker-100", false)));
    }

    @Test
    void elasticsearchWithDedicatedMasters() throws IOException {
        var db = StatefulStack.elasticsearch("db")
                .replicas(2)
                .memory("2Gi")
                .dedicatedMasters(3)
                .masterCpu("100m")
                .masterMemory("1Gi");
        RunningStack.runSegment(
                TestedSystem.ELASTICSEARCH,
                "topology",
                db.storage("20Gi"),
                List.of(
                        optional("larger volumes", run -> new DataMoves(run).expand(db, 2)),
                        MovingStages.replace("replace a master", "db-master-0", false),
                        MovingStages.replace("replace a data node", "db-data-0", false)));
    }

    @Test
    void cassandraWithRacks() throws IOException {
        var db = StatefulStack.cassandra("db")
                .replicas(3)
                .memory("2Gi")
                .rack("r1", "zone-0")
                .rack("r2", "zone-1")
                .rack("r3", "zone-2");
        RunningStack.runSegment(
                TestedSystem.CASSANDRA,
                "topology",
                db.storage("20Gi"),
                List.of(
                        optional("larger volumes", run -> new DataMoves(run).expand(db, 3)),
                        MovingStages.replace("replace", "db-dc1-r2-0", false)));
    }
}
