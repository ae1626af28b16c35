package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.lint.Lint;
import dev.statefulstack.lint.LintResult;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "diagram",
        description =
                "Prints a Mermaid diagram of any manifests: Services, workloads, pods, connections and allowed traffic.",
        exitCodeList = {
            "0:the diagram was printed",
            "1:a script or its stacks have errors",
            "2:the command line is invalid, an input cannot be read, or there are no manifests"
        })
@SuppressWarnings("NullAway.Init") // picocli sets what is required
final class DiagramCommand extends CommandBase {
    /** Mermaid's default limits. Source: mermaid.js.org config.schema.json, maxEdges and maxTextSize. */
    private static final int MAX_EDGES = 500;

    private static final int MAX_TEXT_SIZE = 50_000;

    @Mixin
    private PathArguments paths;

    @Override
    public Integer call() {
        try {
            return print(paths.lint(Lint::of, main.err).run());
        } catch (UserError e) {
            return main.report(e);
        }
    }

    private int print(LintResult result) {
        List<String> failures = PathArguments.reportFailures(result, main.err);
        if (result.manifests() > 0) {
            String diagram = result.diagram();
            main.out.print(Printable.text(diagram));
            main.err.print(Printable.text(tooLarge(diagram, result.clusters())));
        } else if (failures.isEmpty()) {
            main.err.println(Printable.line("there are no manifests in " + paths));
        }
        return result.manifests() == 0 || !failures.isEmpty() ? 2 : 0;
    }

    private static String tooLarge(String diagram, List<String> clusters) {
        long arrows = diagram.lines().filter(line -> line.contains(" -->")).count();
        if (arrows <= MAX_EDGES && diagram.length() <= MAX_TEXT_SIZE) {
            return "";
        }
        return "note: Mermaid draws up to " + MAX_EDGES + " arrows and " + MAX_TEXT_SIZE
                + " characters, but this diagram has "
                + arrows + " and " + diagram.length() + "; pass a smaller directory"
                + (clusters.isEmpty() ? "" : ", such as " + clusters.getFirst()) + "\n";
    }
}
