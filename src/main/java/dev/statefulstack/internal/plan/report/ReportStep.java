package dev.statefulstack.internal.plan.report;

import java.util.List;

/**
 * One step, as the reports show it.
 *
 * @param titleInApply the title that {@code apply} prints instead
 * @param destructiveCommands the commands whose effect a person must have seen before approving them
 * @param isManual whether a person has to do a part of it
 * @param checksSecrets whether it only confirms that Secrets exist
 */
public record ReportStep(
        String title,
        String titleInApply,
        List<String> commands,
        List<String> destructiveCommands,
        boolean isManual,
        boolean checksSecrets) {
    public ReportStep {
        commands = List.copyOf(commands);
        destructiveCommands = List.copyOf(destructiveCommands);
    }
}
