package dev.statefulstack.internal.cli.command;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.cli.project.GeneratedFiles;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.systems.catalog.SystemChecks;
import dev.statefulstack.internal.text.files.OutputFolder;
import dev.statefulstack.lint.Lint;
import dev.statefulstack.lint.LintResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes findings to standard output, and errors to standard error. */
@Command(
        name = "lint",
        description = "Checks any YAML for mistakes in StatefulSets, headless Services and related objects.",
        exitCodeList = {
            "0:no finding has the --fail-on severity or higher",
            "1:at least one finding has that severity or higher",
            "2:the command line is invalid, or an input cannot be read"
        })
@SuppressWarnings("NullAway.Init") // picocli sets what is required
final class LintCommand extends CommandBase {
    /** The lowest severity that causes exit code 1. */
    enum FailOn {
        error,
        warning
    }

    private static final String BASELINE = ".statefulstack-lint";

    /** The output format. */
    enum Format {
        text,
        json,
        sarif,
        gitlab
    }

    @Mixin
    private PathArguments paths;

    @Option(
            names = "--fail-on",
            paramLabel = "SEVERITY",
            description = "The lowest severity that causes exit code 1: error or warning. Default: ${DEFAULT-VALUE}")
    private FailOn failOn = FailOn.warning;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description =
                    "The output format: text, json, sarif, or gitlab (Code Quality report). Default: ${DEFAULT-VALUE}")
    private Format format = Format.text;

    @Option(names = "--namespace", paramLabel = "NAME", description = "The namespace of objects that do not set one.")
    private @Nullable String namespace;

    @Option(
            names = "--kubernetes-version",
            paramLabel = "VERSION",
            description = "The oldest Kubernetes version that the manifests must support, such as 1.28.")
    private @Nullable String kubernetesVersion;

    @Option(
            names = "--baseline",
            paramLabel = "FILE",
            description = "A file of known findings to suppress, one per line. Default: " + BASELINE + ", if it exists")
    private @Nullable Path baseline;

    @Option(names = "--write-baseline", description = "Writes the current warnings and errors to the baseline file.")
    private boolean writeBaseline;

    /** The command with its default options, without picocli. */
    static LintCommand of(Commands main, List<String> paths) {
        LintCommand command = new LintCommand();
        command.main = main;
        command.paths = PathArguments.of(paths);
        return command;
    }

    @Override
    public Integer call() {
        try {
            return check(paths.lint(SystemChecks::lint, main.err));
        } catch (UserError e) {
            return main.report(e);
        } catch (IOException e) {
            return main.report(UserError.unreadable("cannot read " + e.getMessage()));
        }
    }

    private int check(Lint ofPaths) throws UserError, IOException {
        Lint lint = ofPaths;
        lint = namespace == null ? lint : lint.namespace(namespace);
        if (kubernetesVersion != null) {
            try {
                lint = lint.kubernetesVersion(kubernetesVersion);
            } catch (IllegalArgumentException e) {
                main.err.println("--kubernetes-version: " + e.getMessage());
                return CommandLine.ExitCode.USAGE;
            }
        }
        if (baseline != null && !writeBaseline && !Files.exists(baseline)) {
            main.err.println(
                    Printable.line("cannot read " + baseline + ": there is no such file; --write-baseline creates it"));
            return CommandLine.ExitCode.USAGE;
        }
        Path known = baseline == null ? Path.of(BASELINE) : baseline;
        LintResult result = lint.baseline(known).run();
        // A file with a syntax error may be the other half, and its finding says more.
        if (result.findings().stream().allMatch(finding -> Lint.canBeInBaseline(finding.id()))) {
            new GeneratedFiles(".", result.documents()).requireBothHalves();
        }
        if (writeBaseline && result.failures().isEmpty()) {
            return write(known, result.baseline());
        }
        boolean colour = format == Format.text && main.isStandardOut && CommandLine.Help.Ansi.AUTO.enabled();
        String listed = paths.listsInfos() && format == Format.text ? result.infos(colour) : "";
        main.out.print(listed + (listed.isEmpty() ? "" : "\n") + result.as(format.name(), colour));
        main.out.flush();
        if (format != Format.text) {
            for (String failure : result.failures()) {
                main.err.println(Printable.line("cannot read " + failure));
            }
        }
        return result.exitCode(Severity.valueOf(failOn.name().toUpperCase(Locale.ROOT)));
    }

    private int write(Path baseline, String text) {
        Path file = baseline.toAbsolutePath();
        try {
            new OutputFolder(Objects.requireNonNull(file.getParent()))
                    .write(
                            Objects.requireNonNull(file.getFileName()).toString(),
                            text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            main.err.println(Printable.line("cannot write " + baseline + ": " + e.getMessage()));
            return CommandLine.ExitCode.USAGE;
        }
        long known = text.lines().filter(line -> !line.startsWith("#")).count();
        main.out.println(baseline + " lists " + known + (known == 1 ? " finding" : " findings")
                + (known == 0 ? "" : "; add a reason after each #"));
        return 0;
    }
}
