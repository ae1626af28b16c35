package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.importer.Adoption;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.lint.Lint;
import dev.statefulstack.lint.LintResult;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;

/** Writes the script to standard output, and errors to standard error. */
@Command(
        name = "import",
        description = {
            "Converts existing StatefulSets to the closest equivalent script for 'run'.",
            "Unsupported settings are listed in the script's comments."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  kubectl get sts,svc,cm,pdb -o yaml | statefulstack import - > stacks.jsh",
            "  helm template kafka bitnami/kafka | statefulstack import -"
        },
        exitCodeList = {
            "0:the script was printed",
            "1:a script among the paths has errors",
            "2:the command line is invalid, an input cannot be read, or there is no StatefulSet"
        })
@SuppressWarnings("NullAway.Init") // picocli sets what is required
final class ImportCommand extends CommandBase {
    @Mixin
    private PathArguments paths;

    @Override
    public Integer call() {
        try {
            return convert(paths.lint(Lint::of, main.err).run());
        } catch (UserError e) {
            return main.report(e);
        }
    }

    private int convert(LintResult result) {
        if (!result.clusters().isEmpty()) {
            main.err.println(
                    Printable.line(paths + ": there are manifests of several clusters; pass the directory of one: "
                            + String.join(" or ", result.clusters())));
            return ExitCode.USAGE;
        }
        List<String> failures = PathArguments.reportFailures(result, main.err);
        String script = Adoption.script(result.documents(), failures, Systems.imports());
        if (script.isEmpty() && failures.isEmpty()) {
            main.err.println(Printable.line("there is no StatefulSet in " + paths
                    + "; pass its manifests, such as the output of: kubectl get sts,svc,cm,pdb -o yaml"));
        }
        main.out.print(script);
        return script.isEmpty() || !failures.isEmpty() ? ExitCode.USAGE : ExitCode.OK;
    }
}
