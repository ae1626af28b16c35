package dev.statefulstack.internal.plan.report;

import dev.statefulstack.internal.findings.Counts;
import java.util.ArrayList;
import java.util.List;

/**
 * Whether a change can be applied, and whether it needs a review first.
 *
 * @param isRejected whether the API server rejects an object
 * @param isIncomplete whether a file changed that was not compared
 * @param isRoutine whether it has steps, and none of them needs care
 * @param sharesMerge whether the pause and the merge are not among its steps, because other environments share them
 * @param risks how many no annotation allows
 */
public record Headline(
        boolean isApplicable,
        boolean isRejected,
        boolean isIncomplete,
        boolean isRoutine,
        boolean sharesMerge,
        int risks,
        long allowedRisks) {
    /** @param steps how many there are, with those that {@code apply} adds */
    String text(int steps) {
        if (!isApplicable) {
            return isRejected ? "This change cannot be applied as it is." : "This change is not safe to apply.";
        }
        List<String> sentences = new ArrayList<>();
        if (sharesMerge) {
            sentences.add("This change needs "
                    + (steps == 0 ? "only the merge." : "the merge and " + Counts.of(steps, "step") + "."));
        } else {
            sentences.add(
                    steps == 0
                            ? "There is nothing to apply."
                            : "This change can be applied in " + Counts.of(steps, "step") + ".");
        }
        if (risks > 0) {
            sentences.add("Review " + Counts.of(risks, "risk") + " first.");
        }
        if (allowedRisks > 0) {
            sentences.add(Counts.of(allowedRisks, "risk is", "risks are") + " allowed by annotation.");
        }
        if (isIncomplete) {
            sentences.add("The plan is incomplete: some changed files were not compared.");
        } else if (isRoutine) {
            sentences.add("No risks were found.");
        }
        return String.join(" ", sentences);
    }
}
