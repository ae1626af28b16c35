package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.cli.project.Project;
import dev.statefulstack.internal.cli.script.UserError;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "generate",
        description = {
            "Writes a project's manifests to a directory, and deletes the files of removed stacks.",
            "With --environment, the other environments stay as they are, and those that differ are recorded as pending."
        },
        exitCodeList = {
            "0:the directory is up to date",
            "1:a stack, provider or script has errors; nothing was written",
            "2:the command line is invalid, or a file cannot be read or written"
        })
final class GenerateCommand extends ProjectCommand {
    @Mixin
    private final TargetOptions target = new TargetOptions();

    @Override
    String run(Project project) throws UserError, IOException {
        Project.Target to = target.target(isGoal());
        Risks risks = new Risks(to);
        Project.Written written = project.generate(to, risks::remember);
        return line(written.summary()) + risks.text(written.origins());
    }
}
