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

    @Test
    @Tag("extended")
    void kafkaWithOnlyItsHookGoesDown() throws IOException {
        checkStageCanFail(SlowCatchUp.KAFKA);
    }

    @Test
    @Tag("extended")
    void elasticsearchWithOnlyItsHookGoesDown() throws IOException {
        checkStageCanFail(SlowCatchUp.ELASTICSEARCH);
    }

    private static void checkRolloutsWait(SlowCatchUp catchUp) throws IOException {
        IntConsumer onlyOne = stopped ->
                assertThat(stopped).as("pods stopped during the catch-up").isOne();
        try (SlowCatchUpRun run = new SlowCatchUpRun(catchUp, PackedCommand.current())) {
            run.start();
            run.rollByApply(onlyOne);
            run.rollByKubectl(onlyOne);
        }
    }

    /** In these manifests, a member is ready before it has caught up. */
    private static void checkStageCanFail(SlowCatchUp catchUp) throws IOException {
        try (SlowCatchUpRun run = new SlowCatchUpRun(catchUp, PackedCommand.of("913f752e"))) {
            run.start();
            run.scenario.within(Budget.LOST_QUORUM);
            run.rollByKubectl(stopped -> {
                assertThat(stopped).as("pods stopped during the catch-up").isGreaterThan(1);
                assertThat(run.scenario.awaitWrites()).as("downtime").isGreaterThan(Budget.PLANNED.seconds);
            });
        }
    }
}
