package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A rollout waits for a member that needs longer to catch up than any hook waits. */
@Tag("extended")
class SlowCatchUpNodesTest {
    @Test
    void kafka() throws IOException {
        checkRolloutsWait(SlowCatchUp.KAFKA);
    }

    @Test
    void elasticsearch() throws IOException {
        checkRolloutsWait(SlowCatchUp.ELASTICSEARCH);
    }

    private static void checkRolloutsWait(SlowCatchUp catchUp) throws IOException {
        IntConsumer onlyOne = stopped ->
                assertThat(stopped).as("pods stopped during the catch-up").isOne();
        try (SlowCatchUpRun run = new SlowCatchUpRun(catchUp)) {
            run.start();
            run.rollByApply(onlyOne);
            run.rollByKubectl(onlyOne);
        }
    }
}
