package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.cli.project.Project;
import dev.statefulstack.internal.cli.script.UserError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** A command that prints text for the selected environments of a project. */
abstract class TextCommand extends ProjectCommand {
    @Option(
            names = "--environment",
            paramLabel = "NAME",
            description = "Selects this environment. Repeatable. Default: all")
    private final List<String> environments = new ArrayList<>();

    /** Returns the text for these environments, or for all if the list is empty. */
    abstract String run(Project project, List<String> environments) throws UserError, IOException;

    @Override
    final String run(Project project) throws UserError, IOException {
        return run(project, environments);
    }
}
