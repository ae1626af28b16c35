package dev.statefulstack.internal.maven;

import java.util.ArrayList;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/**
 * Creates a Maven project with one stack for staging and production, and its manifests. Needs no existing project, and
 * overwrites nothing.
 */
@Mojo(name = "init", requiresProject = false, aggregator = true, threadSafe = true)
@SuppressWarnings("NullAway.Init") // Maven sets the parameters
public final class InitMojo extends LibraryMojoBase {
    /** The project directory, which is created if necessary. */
    @Parameter(property = "statefulstack.folder", defaultValue = ".")
    private String folder;

    /** The system to deploy, such as kafka or redis. For an unknown name, the error lists all systems. */
    @Parameter(property = "statefulstack.system", defaultValue = "kafka")
    private String system;

    /** The name of the stack, which cannot change after the first apply. Default: the system's name. */
    @Parameter(property = "statefulstack.name")
    private @Nullable String name;

    @Override
    void run(Library library) throws MojoExecutionException, MojoFailureException {
        List<String> command = new ArrayList<>(List.of("init", "--system", system));
        if (name != null) {
            command.addAll(List.of("--name", name));
        }
        command.addAll(List.of("--", folder));
        info(run(library, command));
    }
}
