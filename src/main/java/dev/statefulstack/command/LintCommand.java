package dev.statefulstack.command;

import dev.statefulstack.catalog.Systems;
import dev.statefulstack.check.Printable;
import dev.statefulstack.check.Severity;
import dev.statefulstack.files.FileNames;
import dev.statefulstack.files.OutputFolder;
import dev.statefulstack.lint.Lint;
import dev.statefulstack.lint.LintResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Findings go to standard output, what went wrong to standard error. */
@Command(
        name = "lint",
        description = "Looks for mistakes around StatefulSets and headless Services in anybody's YAML.",
        mixinStandardHelpOptions = true,
        versionProvider = Commands.Version.class,
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:nothing at --fail-on or over was found",
            "1:something was",
            "2:the command line is wrong, or something could not be read"
        })
@SuppressWarnings("NullAway.Init") // picocli sets what is required
final class LintCommand implements Callable<Integer> {
    /** From which severity on the exit code is 1. */
    enum FailOn {
        error,
        warning
    }

    private static final String BASELINE = ".statefulstack-lint";

    /** How findings are written. */
    enum Format {
        text,
        json,
        sarif,
        gitlab
    }

    @ParentCommand
    private Commands main;

    @Mixin
    private PathArguments paths;

    @Option(
            names = "--fail-on",
            paramLabel = "SEVERITY",
            defaultValue = "warning",
            description = "error or warning; infos never fail. Default: ${DEFAULT-VALUE}")
    private FailOn failOn;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            defaultValue = "text",
            description = "text, json, sarif, or gitlab for its Code Quality report. Default: ${DEFAULT-VALUE}")
    private Format format;

    @Option(names = "--namespace", paramLabel = "NAME", description = "the namespace of manifests that name none")
    private @Nullable String namespace;

    @Option(
            names = "--kubernetes-version",
            paramLabel = "VERSION",
            description = "the oldest Kubernetes that the manifests are for, such as 1.28")
    private @Nullable String kubernetesVersion;

    @Option(names = "--infos", description = "Lists findings of severity info too; else they are counted.")
    private boolean infos;

    @Option(
            names = "--baseline",
            paramLabel = "FILE",
            description =
                    "Findings that are known and left out, one on each line. Default: " + BASELINE + ", if it is there")
    private @Nullable Path baseline;

    @Option(names = "--write-baseline", description = "Writes today's warnings and errors into that file.")
    private boolean writeBaseline;

    @Override
    public Integer call() {
        Lint lint = paths.lint(Systems::lint);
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
            main.err.println(Printable.line(
                    "cannot read " + FileNames.text(baseline) + ": there is no such file; --write-baseline makes it"));
            return CommandLine.ExitCode.USAGE;
        }
        Path known = baseline == null ? Path.of(BASELINE) : baseline;
        LintResult result = lint.baseline(known).run();
        if (writeBaseline && result.failures().isEmpty()) {
            return write(known, result.baseline());
        }
        boolean colour = format == Format.text && main.out.isOfJvm() && CommandLine.Help.Ansi.AUTO.enabled();
        String listed = infos && format == Format.text ? result.infos(colour) : "";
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
                            FileNames.text(Objects.requireNonNull(file.getFileName())),
                            text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            main.err.println(Printable.line("cannot write " + FileNames.text(baseline) + ": " + e.getMessage()));
            return CommandLine.ExitCode.USAGE;
        }
        long known = text.lines().filter(line -> !line.startsWith("#")).count();
        main.out.println(FileNames.text(baseline) + " lists " + known + (known == 1 ? " finding" : " findings")
                + (known == 0 ? "" : "; write the reasons behind the #"));
        return 0;
    }
}
