package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A rollout waits for a member that needs longer to catch up than any hook waits. */
class SlowCatchUpNodesTest {
    @Test
    @Tag("release")
    void kafka() throws IOException {
        checkRolloutsWait(SlowCatchUp.KAFKA);
    }

    @Test
    @Tag("release")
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
