package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.ops.live.OperationRecords;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.ops.runner.ClusterProcedure;
import dev.statefulstack.internal.ops.runner.PlannedSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProcedureRunnerTest {
    private static final StackName DB = new StackName("shop", "db");

    private final SimulatedCluster cluster = new SimulatedCluster();
    private final List<String> events = new ArrayList<>();

    private ClusterProcedure recording(Runnable step) {
        return _ -> Optional.of(new PlannedSteps("restart", List.of(DB), session -> {
                    session.records.add(DB, Section.RESTART, Map.of("pods", "1"));
                    step.run();
                })
                .rechecking(() -> events.add("recheck"))
                .advising(_ -> "; try again")
                .recordedIn(Section.RESTART, List.of(DB))
                .finishing(_ -> events.add("finish")));
    }

    private Procedure.Outcome run(ClusterProcedure procedure) {
        return new Procedure("", "", (live, user, out) -> {
                    Procedure.runner(live, Procedure.YES, user, out).run(procedure);
                    return true;
                })
                .run(cluster, cluster);
    }

    private boolean isRecorded() {
        return OperationRecords.read(cluster, List.of("shop")).of(DB).has(Section.RESTART);
    }

    @Test
    void eachPartOfACommandTakesTheLockAgain() {
        Procedure.Outcome outcome = run(runner -> {
            runner.runPart(recording(() -> events.add("first")));
            runner.runPart(recording(() -> events.add("second")));
            return Optional.empty();
        });

        assertThat(outcome.isSuccess()).as(outcome.output()).isTrue();
        assertThat(events).containsExactly("recheck", "first", "finish", "recheck", "second", "finish");
        assertThat(isRecorded()).isFalse();
    }

    @Test
    void aFailedStepKeepsTheRecord() {
        Procedure.Outcome outcome = run(recording(() -> {
            throw StoppedException.failed("db-0 is down");
        }));

        assertThat(outcome.output()).contains("stopped: db-0 is down; try again");
        assertThat(events).containsExactly("recheck");
        assertThat(isRecorded()).isTrue();
    }
}
