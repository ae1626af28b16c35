package dev.statefulstack.internal.cli.command;

import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.lint.Lint;
import dev.statefulstack.lint.LintResult;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The paths of the manifests to read, generated or third-party. */
@SuppressWarnings("NullAway.Init") // picocli sets what is required
final class PathArguments {
    private static final String STANDARD_INPUT = "-";

    @Parameters(
            paramLabel = "PATH",
            arity = "1..*",
            description =
                    "Files, directories, .jsh scripts, glob patterns such as 'k8s/**.yaml', or - for standard input.")
    private List<String> paths;

    @Mixin
    private final KustomizeOptions kustomize = new KustomizeOptions();

    @Mixin
    private final ScriptOptions scripts = new ScriptOptions();

    static PathArguments of(List<String> paths) {
        PathArguments arguments = new PathArguments();
        arguments.paths = paths;
        return arguments;
    }

    boolean listsInfos() {
        return scripts.listsInfos();
    }

    /**
     * Runs the scripts among the paths.
     *
     * @param ofFiles creates a {@link Lint} for files, directories and patterns
     * @throws UserError if a script or its stacks have errors
     */
    Lint lint(Function<String[], Lint> ofFiles, PrintStream err) throws UserError {
        List<String> files = new ArrayList<>(paths);
        boolean input = files.removeIf(STANDARD_INPUT::equals);
        files.removeIf(ScriptOptions::isScript);
        Lint lint = ofFiles.apply(files.toArray(new String[0])).kustomize(kustomize.kustomize());
        for (String path : paths) {
            if (ScriptOptions.isScript(path)) {
                // The lines of findings are those of the output, not of the script.
                lint = lint.text(path + " (output)", scripts.yaml(path, err));
            }
        }
        return input ? lint.input(System.in) : lint;
    }

    /** Prints and returns the inputs that could not be read, so that a command never skips one silently. */
    static List<String> reportFailures(LintResult result, PrintStream err) {
        List<String> failures = new ArrayList<>(result.failures());
        for (Finding finding : result.findings()) {
            // Only rules that cannot be silenced make a file unreadable. A number instead of a string does not.
            boolean isFatal =
                    finding.id().startsWith("yaml-") && !finding.rule().canBeSilenced();
            if (isFatal && finding.severity() == Severity.ERROR) {
                failures.add(finding.where() + ": " + finding.what());
            }
        }
        for (String failure : failures) {
            err.println(Printable.line("cannot read " + failure));
        }
        for (String note : result.notes()) {
            err.println(Printable.line("note: " + note));
        }
        return failures;
    }

    @Override
    public String toString() {
        return String.join(", ", paths);
    }
}
