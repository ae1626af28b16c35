package dev.statefulstack.nodes;

import java.util.function.Consumer;

/**
 * One stage of a segment, as data, so that a test without a cluster can list it.
 *
 * @param isRequired true if a later stage depends on it, so that {@code -Dnodes.stages} cannot skip it
 */
record SegmentStage(String name, boolean isRequired, Expectation expected, Consumer<RunningStack> action) {
    static SegmentStage optional(String name, Consumer<RunningStack> action) {
        return new SegmentStage(name, false, Expectation.PLANNED, action);
    }

    static SegmentStage required(String name, Consumer<RunningStack> action) {
        return new SegmentStage(name, true, Expectation.PLANNED, action);
    }

    SegmentStage within(Budget budget) {
        return new SegmentStage(name, isRequired, expected.within(budget), action);
    }

    SegmentStage restarting(String containers) {
        return new SegmentStage(name, isRequired, expected.restarting(containers), action);
    }

    void runIfSelected(RunningStack run) {
        if (isRequired || RunRecord.selects(name)) {
            run.scenario
                    .within(expected.budget())
                    .restarting(expected.restarts())
                    .stage(name, () -> action.accept(run));
        }
    }
}
