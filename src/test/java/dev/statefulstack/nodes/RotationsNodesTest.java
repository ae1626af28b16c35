package dev.statefulstack.nodes;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rotates each credential of a secure stack. The application is never refused, and the old credential is refused afterwards. */
@Tag("extended")
class RotationsNodesTest {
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
        RunningStack.runSegment(system, "rotations", system.stack(), RotationStages.of(system));
    }
}
