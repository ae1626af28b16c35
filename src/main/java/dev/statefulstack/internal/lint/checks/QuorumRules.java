package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import org.jspecify.annotations.Nullable;

/** Rules for the size of a quorum. */
public final class QuorumRules {
    static final Rule TOO_SMALL = Rule.error(
            "quorum-too-small",
            "a majority needs both voters, so restarting either makes the cluster unavailable",
            "Raft and Zab: decisions by majority");

    static final Rule EVEN = Rule.warning(
            "quorum-even",
            "an even number of voters tolerates no more failures than one voter fewer",
            "Raft and Zab: decisions by majority");

    private QuorumRules() {}

    /** Checks the number of voters. */
    public static @Nullable Violation checkCount(int voters) {
        if (voters <= 0 || voters % 2 != 0) {
            return null;
        }
        return voters == 2
                ? new Violation(
                        TOO_SMALL,
                        "there are two voters",
                        "use three, or one for development",
                        "use .replicas(3), or .replicas(1) for development")
                : new Violation(
                        EVEN,
                        "there are " + voters + " voters",
                        "use " + (voters - 1) + " or " + (voters + 1),
                        "use .replicas(" + (voters - 1) + ") or .replicas(" + (voters + 1) + ")");
    }
}
