package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;

/**
 * The risks of adding and of removing {@code .mayLoseWrites()}. Each system detects them in its servers' settings, so they are also found
 * in manifests from before that option. Both are warnings, because {@code --accept-risk} cannot override an error.
 */
public final class WriteLossChange {
    static final Rule WRITES_AT_RISK = Rule.warning(
            "writes-may-be-lost",
            "until now, no single failure could lose a write that the servers had acknowledged",
            "statefulstack");

    static final Rule FAILOVER_ENDS = Rule.warning(
            "automatic-failover-ends",
            "a member that may lack acknowledged writes is no longer promoted, so writes can stop until the primary returns",
            "statefulstack");

    private WriteLossChange() {}

    /**
     * Reports that the new version may lose writes that the old one kept.
     *
     * @param what the changed setting and its consequence, such as {@code replication becomes asynchronous, so a failover can lose commits}
     */
    public static void reportWritesAtRisk(StatefulSetPair set, String what, Verdicts verdicts) {
        verdicts.add(
                Effect.AT_RISK,
                WRITES_AT_RISK,
                set.pair().spot("spec", "template"),
                what,
                "unless you can afford to lose writes, remove .mayLoseWrites() or the setting that has this effect");
    }

    /**
     * Reports that the new version waits for the primary in a case where the old one failed over.
     *
     * @param what that case, such as {@code no replica is promoted while the primary's Kubernetes node is down}
     */
    public static void reportFailoverEnds(StatefulSetPair set, String what, Verdicts verdicts) {
        verdicts.add(
                Effect.AT_RISK,
                FAILOVER_ENDS,
                set.pair().spot("spec", "template"),
                what,
                "accept the safe default with " + Verdicts.toAccept(FAILOVER_ENDS)
                        + ". To keep the former failover, which can lose writes, add .mayLoseWrites()");
    }
}
