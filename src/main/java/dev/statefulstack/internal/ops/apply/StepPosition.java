package dev.statefulstack.internal.ops.apply;

import java.util.Comparator;

/**
 * How far a procedure has come.
 *
 * @param step counted from 0; all earlier ones are complete
 * @param action the action of that step that may have begun; -1 before the step's health gate has passed
 */
record StepPosition(int step, int action) {
    static final StepPosition START = before(0);
    static final Comparator<StepPosition> ORDER =
            Comparator.comparingInt(StepPosition::step).thenComparingInt(StepPosition::action);

    static StepPosition before(int step) {
        return new StepPosition(step, -1);
    }

    boolean isPast(StepPosition other) {
        return ORDER.compare(this, other) > 0;
    }
}
