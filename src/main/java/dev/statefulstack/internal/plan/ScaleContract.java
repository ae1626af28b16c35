package dev.statefulstack.internal.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.plan.steps.Fix;

/** What scaling means for a system, and which steps it needs. */
public record ScaleContract(Effect effect, Rule rule, String what, Fix fix) {
    /**
     * For a number of replicas that the system does not support.
     *
     * @param instead in a sentence
     */
    public static ScaleContract impossible(Rule rule, String what, String instead) {
        return new ScaleContract(Effect.AT_RISK, rule, what, Fix.of(instead));
    }
}
