package dev.statefulstack.internal.plan.report;

import java.util.List;

/**
 * One step, as the reports show it.
 *
 * @param titleInApply the title that {@code apply} prints instead
 * @param destructiveCommands the commands whose effect a person must have seen before approving them
 * @param isManual whether a person has to do a part of it
 * @param checksSecrets whether it only confirms that Secrets exist
 * @param stage when it runs, if several environments share a merge
 */
public record ReportStep(
        String title,
        String titleInApply,
        List<String> commands,
        List<String> destructiveCommands,
        boolean isManual,
        boolean checksSecrets,
        Stage stage) {
    /** The side of a {@link SharedMerge} that a step is on. */
    public enum Stage {
        /** No merge is shared. */
        ANY(""),
        BEFORE_MERGE("Before the merge"),
        AFTER_MERGE("After the merge");

        final String heading;

        Stage(String heading) {
            this.heading = heading;
        }
    }

    public ReportStep {
        commands = List.copyOf(commands);
        destructiveCommands = List.copyOf(destructiveCommands);
    }
}
