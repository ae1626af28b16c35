package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.cli.project.Project;
import dev.statefulstack.internal.cli.script.UserError;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
        name = "requirements",
        description = {
            "Lists the prerequisites of the first apply: Secrets and their keys, StorageClasses, and node settings.",
            "Each comes with a command that creates or verifies it. Does not contact a cluster."
        },
        exitCodeList = {
            "0:the list was printed",
            "1:a stack, provider or script has errors, or the environment does not exist",
            "2:the command line is invalid, or a file cannot be read"
        })
final class RequirementsCommand extends TextCommand {
    @Override
    String run(Project project, List<String> environments) throws UserError, IOException {
        return project.requirements(environments);
    }
}
