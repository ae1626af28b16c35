package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.cli.project.Project;
import dev.statefulstack.internal.cli.script.UserError;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Mixin;

/** A command that prints text for the selected environments of a project. */
abstract class TextCommand extends ProjectCommand {
    @Mixin
    private final EnvironmentOption environments = new EnvironmentOption();

    /** Returns the text for these environments, or for all if the list is empty. */
    abstract String run(Project project, List<String> environments) throws UserError, IOException;

    @Override
    final String run(Project project) throws UserError, IOException {
        return run(project, environments.selection().values());
    }
}
