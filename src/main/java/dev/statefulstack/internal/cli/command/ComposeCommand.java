package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.cli.project.Project;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.compose.project.ComposeProject;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.stack.InvalidStackException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "compose",
        description = {
            "Writes a Docker Compose project that runs an environment's servers on this machine, and each application's variables.",
            "Starts nothing. Passwords, certificates and ports stay the same between runs."
        },
        exitCodeList = {
            "0:the project was written",
            "1:a stack, provider or script has errors, or not exactly one environment matches",
            "2:the command line is invalid, an application does not exist, or a file cannot be read or written"
        })
final class ComposeCommand extends TextCommand {
    @Option(
            names = "--application",
            paramLabel = "[NAMESPACE/]NAME",
            description = "Runs only the servers that this application uses. Repeatable. Default: all servers")
    private final List<String> applications = new ArrayList<>();

    @Option(names = "--output", paramLabel = "FOLDER", description = "The project's directory. Default: compose")
    private Path output = Path.of("compose");

    @Override
    String run(Project project, List<String> environments) throws UserError, IOException {
        var request = new ComposeProject.ComposeRequest(
                project.declared(environments), applications, Collections.emptyMap(), false);
        try {
            ComposeProject written = new ComposeProject(request, output, Systems.stackOps(), Systems.changes());
            written.findings().forEach(finding -> main.err.println(Printable.text(finding.toString())));
            return Printable.text(written.summary());
        } catch (InvalidStackException e) {
            throw UserError.wrong(String.valueOf(e.getMessage()));
        } catch (UnusableInputException e) {
            throw UserError.unreadable(String.valueOf(e.getMessage()));
        }
    }
}
