package dev.statefulstack.internal.maven;

import java.io.File;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.jspecify.annotations.Nullable;

/** Writes a Docker Compose project that runs an environment's servers on this machine, and each application's variables. */
@Mojo(name = "compose", requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME, threadSafe = true)
@SuppressWarnings("NullAway.Init") // Maven sets the parameters
public final class ComposeMojo extends StacksMojoBase {
    /** Runs only the servers that these applications use: NAME or NAMESPACE/NAME, separated by commas. Default: all servers. */
    @Parameter(property = "statefulstack.application")
    private List<@Nullable String> applications;

    /** The project's directory. It keeps the passwords that the servers' volumes know, so mvn clean must not delete it. */
    @Parameter(property = "statefulstack.composeDirectory", defaultValue = "${project.basedir}/compose")
    private File composeDirectory;

    /** Called by Maven. */
    public ComposeMojo() {}

    @Override
    boolean signsCertificates() {
        return true;
    }

    @Override
    void run(Library library) throws MojoExecutionException, MojoFailureException {
        List<String> command = command("compose");
        items("applications", applications, "orders").forEach(name -> command.add("--application=" + name));
        command.add("--output=" + composeDirectory);
        GoalOutput.write(run(library, command), null, mavenVersion());
    }
}
