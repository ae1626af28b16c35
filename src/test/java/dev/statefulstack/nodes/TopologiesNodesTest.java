package dev.statefulstack.nodes;

import dev.statefulstack.StatefulStack;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Volume expansion and {@code replace} on secure stacks with several StatefulSets. No acknowledged write is lost. */
@Tag("release")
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
        try (MovingRun moving = new MovingRun("kafka", Protocol.KAFKA, db.storage("20Gi"))) {
            moving.expand(db, 3);
            moving.run.stage("replace a controller", () -> moving.replace("db-controller-0", true));
            moving.run.stage("replace a broker", () -> moving.replace("db-broker-100", false));
            moving.run.finish();
        }
    }

    @Test
    void elasticsearchWithDedicatedMasters() throws IOException {
        var db = StatefulStack.elasticsearch("db")
                .replicas(2)
                .memory("2Gi")
                .dedicatedMasters(3)
                .masterCpu("100m")
                .masterMemory("1Gi");
        try (MovingRun moving = new MovingRun("elasticsearch", Protocol.ELASTICSEARCH, db.storage("20Gi"))) {
            moving.expand(db, 2);
            moving.run.stage("replace a master", () -> moving.replace("db-master-0", false));
            moving.run.stage("replace a data node", () -> moving.replace("db-data-0", false));
            moving.run.finish();
        }
    }

    @Test
    void cassandraWithRacks() throws IOException {
        var db = StatefulStack.cassandra("db")
                .replicas(3)
                .memory("2Gi")
                .rack("r1", "zone-0")
                .rack("r2", "zone-1")
                .rack("r3", "zone-2");
        try (MovingRun moving = new MovingRun("cassandra", Protocol.CASSANDRA, db.storage("20Gi"))) {
            moving.expand(db, 3);
            moving.run.stage("replace", () -> moving.replace("db-dc1-r2-0", false));
            moving.run.finish();
        }
    }
}
