package dev.statefulstack.nodes;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Daily operations on a secure stack of each system, while an application writes. */
class OperationsNodesTest {
    @Test
    @Tag("extended")
    void kafka() throws IOException {
        run(TestedSystem.KAFKA);
    }

    @Test
    @Tag("release")
    void postgresql() throws IOException {
        run(TestedSystem.POSTGRESQL);
    }

    @Test
    @Tag("extended")
    void rabbitmq() throws IOException {
        run(TestedSystem.RABBITMQ);
    }

    @Test
    @Tag("extended")
    void valkey() throws IOException {
        run(TestedSystem.VALKEY);
    }

    @Test
    @Tag("extended")
    void cassandra() throws IOException {
        run(TestedSystem.CASSANDRA);
    }

    @Test
    @Tag("extended")
    void elasticsearch() throws IOException {
        run(TestedSystem.ELASTICSEARCH);
    }

    @Test
    @Tag("extended")
    void zookeeper() throws IOException {
        run(TestedSystem.ZOOKEEPER);
    }

    @Test
    @Tag("extended")
    void etcd() throws IOException {
        run(TestedSystem.ETCD);
    }

    private static void run(TestedSystem system) throws IOException {
        RunningStack.runSegment(system, "operations", system.stack(), OperationStages.of(system));
    }
}
