package dev.statefulstack.internal.maven;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.jspecify.annotations.Nullable;

/**
 * Checks any YAML for mistakes in StatefulSets, headless Services and related objects. Also works without a project, with
 * -Dstatefulstack.files=DIRECTORY.
 */
@Mojo(
        name = "lint",
        defaultPhase = LifecyclePhase.VERIFY,
        requiresProject = false,
        requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME,
        threadSafe = true)
@SuppressWarnings("NullAway.Init") // Maven sets the parameters
public final class LintMojo extends LibraryMojoBase {
    /** Files, directories, or glob patterns such as k8s/**.yaml. Default: outputDirectory. */
    @Parameter(property = "statefulstack.files")
    private List<@Nullable String> files;

    /** The directory of the generated manifests, which is checked if files is not set. */
    @Parameter(
            property = "statefulstack.outputDirectory",
            defaultValue = "${project.build.directory}/generated-manifests")
    private File outputDirectory;

    /** The lowest severity that fails the goal: "error" or "warning". */
    @Parameter(property = "statefulstack.lint.failOn", defaultValue = "warning")
    private String lintFailOn;

    /** The output format: "text", "json", "sarif", or "gitlab" (Code Quality report). */
    @Parameter(property = "statefulstack.lint.format", defaultValue = "text")
    private String lintFormat;

    /** Writes the findings to this file instead of Maven's log, even if the goal fails. */
    @Parameter(property = "statefulstack.output")
    private @Nullable File output;

    /** A file of known findings to suppress, one per line. */
    @Parameter(property = "statefulstack.lint.baseline", defaultValue = "${basedir}/.statefulstack-lint")
    private File baseline;

    /** Writes the current warnings and errors to the baseline file. */
    @Parameter(property = "statefulstack.lint.writeBaseline", defaultValue = "false")
    private boolean writeBaseline;

    /** The kustomize or kubectl that builds kustomizations. Default: the first of them on the PATH. */
    @Parameter(property = "statefulstack.kustomize")
    private @Nullable String kustomize;

    /** Lets Kustomize download the bases and files that are URLs. */
    @Parameter(property = "statefulstack.remoteBases", defaultValue = "false")
    private boolean remoteBases;

    /** Skips this goal. */
    @Parameter(property = "statefulstack.lint.skip", defaultValue = "false")
    private boolean skipLint;

    @Override
    boolean isSkipped() {
        return super.isSkipped() || skipLint;
    }

    @Override
    String parameter(String option) {
        return switch (option) {
            case "fail-on" -> "lintFailOn";
            case "format" -> "lintFormat";
            default -> super.parameter(option);
        };
    }

    @Override
    boolean usesClasses() {
        return hasClasses() && files.stream().anyMatch(file -> file != null && file.endsWith(".jsh"));
    }

    @Override
    void run(Library library) throws MojoExecutionException, MojoFailureException {
        if (files.isEmpty() && !outputDirectory.exists()) {
            return;
        }
        List<String> command = new ArrayList<>(List.of("lint", "--fail-on", lintFailOn, "--format", lintFormat));
        command.addAll(infos());
        command.addAll(kustomizeOptions(kustomize, remoteBases));
        if (baseline.exists() || writeBaseline) {
            command.addAll(List.of("--baseline", baseline.getPath()));
        }
        if (writeBaseline) {
            command.add("--write-baseline");
        }
        command.addAll(files.isEmpty() ? List.of(outputDirectory.getPath()) : items("files", files, "k8s/**.yaml"));
        report(library.run(command), output);
    }
}
