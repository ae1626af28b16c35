package dev.statefulstack.nodes;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Larger volumes, another StorageClass and {@code replace} on a secure stack of each system, with kills, while an application writes. */
@Tag("extended")
class MovingDataNodesTest {
    @Test
    void kafka() throws IOException {
        run(TestedSystem.KAFKA);
    }

    @Test
    void postgresql() throws IOException {
        run(TestedSystem.POSTGRESQL);
    }

    @Test
    void rabbitmq() throws IOException {
        run(TestedSystem.RABBITMQ);
    }

    @Test
    void valkey() throws IOException {
        run(TestedSystem.VALKEY);
    }

    @Test
    void cassandra() throws IOException {
        run(TestedSystem.CASSANDRA);
    }

    @Test
    void elasticsearch() throws IOException {
        run(TestedSystem.ELASTICSEARCH);
    }

    @Test
    void zookeeper() throws IOException {
        run(TestedSystem.ZOOKEEPER);
    }

    @Test
    void etcd() throws IOException {
        run(TestedSystem.ETCD);
    }

    private static void run(TestedSystem system) throws IOException {
        RunningStack.runSegment(system, "moving", MovingStages.first(system), MovingStages.of(system));
    }
}
