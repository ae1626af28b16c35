package dev.statefulstack.internal.maven;

import java.io.File;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.jspecify.annotations.Nullable;

/**
 * Runs a jshell script, which may use the project's classes, and prints the manifests of the stacks that it emits. Also works
 * without a project. Use <code>mvn -q</code>, or set an output file.
 */
@Mojo(
        name = "run",
        requiresProject = false,
        requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME,
        threadSafe = true)
@SuppressWarnings("NullAway.Init") // Maven sets the parameters
public final class RunMojo extends LibraryMojoBase {
    /** The script. A relative path is resolved against the project directory, then against the working directory. */
    @Parameter(property = "statefulstack.script", required = true)
    private String script;

    /** Writes the manifests to this file instead of standard output. */
    @Parameter(property = "statefulstack.output")
    private @Nullable File output;

    @Override
    boolean usesClasses() {
        return hasClasses();
    }

    @Override
    void run(Library library) throws MojoExecutionException, MojoFailureException {
        GoalOutput.write(run(library, List.of("run", file())), output, mavenVersion());
    }

    private String file() {
        File base = project().getBasedir();
        File inProject = new File(base, script);
        return base != null && inProject.isFile() ? inProject.getPath() : script;
    }
}
