package dev.statefulstack.change;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.check.Rule;

/**
 * A procedure that another one cannot accompany in this system, although {@link Combinations} lists the pair.
 *
 * @param why what would go wrong, as a clause
 */
@Internal
public record Exclusion(ProcedureKind other, Rule rule, String why) {
    public Exclusion(ProcedureKind other, String why) {
        this(other, Combinations.SECOND, why);
    }
}
