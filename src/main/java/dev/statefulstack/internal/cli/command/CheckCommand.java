package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.cli.project.Project;
import dev.statefulstack.internal.cli.script.UserError;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "check",
        description = {
            "Checks that a directory of generated manifests is up to date. Writes nothing.",
            "An environment that generate has left pending passes while its files are unchanged, unless you select it."
        },
        exitCodeList = {
            "0:the directory is up to date",
            "1:the directory is out of date, or a stack, provider or script has errors",
            "2:the command line is invalid, or a file cannot be read"
        })
final class CheckCommand extends ProjectCommand {
    @Mixin
    private final TargetOptions target = new TargetOptions();

    @Option(
            names = "--fix-hint",
            paramLabel = "COMMAND",
            description = "The command to suggest if the directory is out of date. It is printed, never run.")
    private String fixHint = "the command generate with the same options";

    @Override
    String run(Project project) throws UserError, IOException {
        return line(project.check(target.target(isGoal()), fixHint));
    }
}
