package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.cli.project.Project;
import dev.statefulstack.internal.cli.script.UserError;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "images",
        description = "Lists the container images in a project's manifests, one per line.",
        exitCodeList = {
            "0:the list was printed",
            "1:a stack, provider or script has errors, or the environment does not exist",
            "2:the command line is invalid, or a file cannot be read"
        })
final class ImagesCommand extends TextCommand {
    @Option(
            names = "--pairs",
            description = {
                "Prints SOURCE TARGET for each image that Environment.registry(...) redirects, as input for a tool that"
                        + " mirrors images."
            })
    private boolean pairs;

    @Override
    String run(Project project, List<String> environments) throws UserError, IOException {
        return project.images(pairs, environments);
    }
}
