package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.cli.project.Project;
import dev.statefulstack.internal.cli.script.UserError;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
        name = "print",
        description = "Prints a project's manifests to standard output.",
        exitCodeList = {
            "0:the manifests were printed",
            "1:a stack, provider or script has errors, or the environment does not exist",
            "2:the command line is invalid, or a file cannot be read"
        })
final class PrintCommand extends TextCommand {
    @Override
    String run(Project project, List<String> environments) throws UserError, IOException {
        return project.print(environments);
    }
}
