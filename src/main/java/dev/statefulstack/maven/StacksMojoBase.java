package dev.statefulstack.maven;

import dev.statefulstack.annotation.Internal;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** A goal that works on the stacks of a project. */
@SuppressWarnings("NullAway.Init") // Maven sets the parameters
@Internal
public abstract class StacksMojoBase extends LibraryMojoBase {
    /**
     * The StackProvider classes that define the stacks. Default: all public classes of the project that implement
     * StackProvider.
     */
    @Parameter(property = "statefulstack.providers")
    private List<@Nullable String> providers;

    /** A jshell script, or a directory of scripts. Each subdirectory is an environment of the same name. */
    @Parameter(property = "statefulstack.scripts", defaultValue = "${project.basedir}/src/main/statefulstack")
    private File scripts;

    /** Also skips aggregator projects, which have no code. */
    @Override
    boolean isSkipped() {
        return super.isSkipped() || project().getPackaging().equals("pom");
    }

    /** Returns the command with the options that select the sources of stacks. */
    final List<String> command(String name) throws MojoFailureException, MojoExecutionException {
        requireCompiled();
        List<String> command = new ArrayList<>(List.of(name));
        if (providers.isEmpty()) {
            command.addAll(List.of("--classes", project().getBuild().getOutputDirectory()));
        }
        for (String provider : items("providers", providers, "com.example.Platform")) {
            command.addAll(List.of("--provider", provider));
        }
        if (!scripts.exists() && !scripts.equals(new File(project().getBasedir(), "src/main/statefulstack"))) {
            throw new MojoExecutionException("there is no " + scripts + "\n  fix: set <scripts> or"
                    + " -Dstatefulstack.scripts to a script or a directory of scripts");
        }
        command.addAll(List.of("--scripts", scripts.getPath()));
        command.addAll(infos());
        if (session().getRequest().isShowErrors()) {
            command.add("--stack-traces");
        }
        return command;
    }

    /** Without its classes a project has no stacks, and all its manifests would count as left behind. */
    private void requireCompiled() throws MojoFailureException, MojoExecutionException {
        if (containsFile(Path.of(project().getBuild().getOutputDirectory()), ".class")) {
            return;
        }
        for (String root : project().getCompileSourceRoots()) {
            if (containsFile(Path.of(root), ".java")) {
                throw new MojoFailureException("the project is not compiled, so its stacks cannot be loaded"
                        + "\n  fix: run compile before the goal, as in mvn compile statefulstack:generate");
            }
        }
    }

    private static boolean containsFile(Path folder, String ending) throws MojoExecutionException {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.anyMatch(file -> file.toString().endsWith(ending)
                    // package-info.java may compile to no class file.
                    && !file.endsWith("package-info" + ending));
        } catch (IOException e) {
            throw new MojoExecutionException(folder + " cannot be read: " + e, e);
        }
    }
}
