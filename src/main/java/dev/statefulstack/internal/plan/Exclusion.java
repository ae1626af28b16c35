package dev.statefulstack.internal.plan;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.plan.checks.Combinations;
import dev.statefulstack.internal.plan.steps.ProcedureKind;

/**
 * A procedure that another one cannot accompany in this system, although {@link Combinations} lists the pair.
 *
 * @param why what would go wrong, as a clause
 */
public record Exclusion(ProcedureKind other, Rule rule, String why) {
    public Exclusion(ProcedureKind other, String why) {
        this(other, Combinations.SECOND, why);
    }
}
