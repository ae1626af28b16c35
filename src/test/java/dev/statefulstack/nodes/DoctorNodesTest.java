package dev.statefulstack.nodes;

import dev.statefulstack.StatefulStack;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A failure that is made on purpose, and belongs to no system. */
class DoctorNodesTest {
    @Test
    void itNamesAnImageThatIsNotThere() throws IOException {
        try (Scenario scenario = new Scenario("client")) {
            scenario.apply(StatefulStack.of("ledger")
                    .namespace("production")
                    .image("localhost/ledger:1")
                    .user(1000)
                    .port("http", 8080)
                    .replicas(1)
                    .yaml());
            scenario.awaitCause("cannot start: (ErrImagePull|ImagePullBackOff): ");
        }
    }
}
