package dev.statefulstack.internal.maven;

import java.io.File;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** A goal that prints text for the selected environments of a project. */
@SuppressWarnings("NullAway.Init") // Maven sets the parameters
public abstract class TextMojoBase extends StacksMojoBase {
    private final String name;

    /** Writes the output to this file instead of standard output. */
    @Parameter(property = "statefulstack.output")
    private @Nullable File output;

    /** @param name the command that the goal runs */
    TextMojoBase(String name) {
        this.name = name;
    }

    /** Options that only this goal has. */
    List<String> extraOptions() {
        return List.of();
    }

    @Override
    final void run(Library library) throws MojoExecutionException, MojoFailureException {
        List<String> command = command(name);
        command.addAll(extraOptions());
        GoalOutput.write(run(library, command), output, mavenVersion());
    }
}
