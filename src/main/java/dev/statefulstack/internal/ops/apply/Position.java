package dev.statefulstack.internal.ops.apply;

import java.util.Comparator;

/**
 * How far a procedure has come.
 *
 * @param step counted from 0; all earlier ones are complete
 * @param action the action of that step that may have begun; -1 before the step's health gate has passed
 */
record Position(int step, int action) {
    static final Position START = before(0);
    static final Comparator<Position> ORDER =
            Comparator.comparingInt(Position::step).thenComparingInt(Position::action);

    static Position before(int step) {
        return new Position(step, -1);
    }

    boolean isPast(Position other) {
        return ORDER.compare(this, other) > 0;
    }
}
