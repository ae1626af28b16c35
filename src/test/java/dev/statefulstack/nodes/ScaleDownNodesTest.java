package dev.statefulstack.nodes;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Five members of each system become three, with data on only some of them, while an application writes. Then a dead one is removed. */
class ScaleDownNodesTest {
    @Test
    @Tag("extended")
    void kafka() throws IOException {
        run(TestedSystem.KAFKA);
    }

    @Test
    @Tag("extended")
    void postgresql() throws IOException {
        run(TestedSystem.POSTGRESQL);
    }

    @Test
    @Tag("release")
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
        RunningStack.runSegment(system, "shrinking", ScaleDownStages.first(system), ScaleDownStages.of(system));
    }
}
