package dev.statefulstack.change;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.check.Rule;

/** What scaling means for a system, and which steps it needs. */
@Internal
public record ScaleContract(Effect effect, Rule rule, String what, Remedy fix) {
    /**
     * For a number of replicas that the system does not support.
     *
     * @param instead in a sentence
     */
    public static ScaleContract impossible(Rule rule, String what, String instead) {
        return new ScaleContract(Effect.AT_RISK, rule, what, Remedy.of(instead));
    }
}
