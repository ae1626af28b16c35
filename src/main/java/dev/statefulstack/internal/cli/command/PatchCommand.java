package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.cli.project.Project;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.manifest.PodPatch;
import dev.statefulstack.internal.text.values.Names;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "patch",
        description = "Prints what an external application's Kustomize, JKube or Helm files must add to its pods.",
        exitCodeList = {
            "0:the patch was printed",
            "1:a stack, provider or script has errors, or not exactly one application matches",
            "2:the command line is invalid, or a file cannot be read"
        })
final class PatchCommand extends TextCommand {
    @Option(
            names = "--application",
            paramLabel = "[NAMESPACE/]NAME",
            description = "The external application. Default: the only one")
    private String application = "";

    @Option(names = "--tool", paramLabel = "TOOL", description = "kustomize, jkube or helm. Default: kustomize")
    private PodPatch.Tool tool = PodPatch.Tool.KUSTOMIZE;

    @Option(
            names = "--container",
            paramLabel = "NAME",
            description = "The container to patch. Default: the application's name, or JKube's own container")
    private String container = "";

    @Override
    String run(Project project, List<String> environments) throws UserError, IOException {
        if (!container.isEmpty() && tool == PodPatch.Tool.HELM) {
            throw UserError.unreadable(
                    "--container: a chart decides which container gets its values\n  fix: remove the option");
        }
        if (!container.isEmpty() && !Names.isLabel(container)) {
            throw UserError.unreadable("--container: '" + container
                    + "' is not a container's name\n  fix: use the name in the application's Deployment");
        }
        return project.patch(application, tool, container, environments);
    }
}
