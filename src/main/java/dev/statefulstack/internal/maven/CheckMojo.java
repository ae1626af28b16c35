package dev.statefulstack.internal.maven;

import dev.statefulstack.internal.cli.project.Project;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;

/**
 * Fails if the generated manifests are out of date: a file is missing, changed or left over. Writes nothing. An environment
 * that generate has left pending passes while its files are unchanged, unless you select it.
 */
@Mojo(
        name = "check",
        defaultPhase = LifecyclePhase.VERIFY,
        requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME,
        threadSafe = true)
@SuppressWarnings("NullAway.Init") // Maven sets the parameters
public final class CheckMojo extends FolderMojoBase {
    private static final String COMMITTED =
            "<outputDirectory>${project.basedir}/manifests</outputDirectory>, and commit that folder";

    /** Skips this goal. */
    @Parameter(property = "statefulstack.check.skip", defaultValue = "false")
    private boolean skipCheck;

    @Override
    boolean isSkipped() {
        return super.isSkipped() || skipCheck;
    }

    @Override
    void run(Library library) throws MojoExecutionException, MojoFailureException {
        List<String> command = folderCommand("check");
        command.addAll(List.of("--fix-hint", isInBuildDirectory() ? COMMITTED : fixHint()));
        String summary = run(library, command);
        if (isInBuildDirectory() && !summary.startsWith(Project.NO_STACKS)) {
            throw new MojoExecutionException("the goal check has nothing to compare with: outputDirectory is "
                    + outputDirectory()
                    + "\n  why: mvn clean deletes that directory, and it is not in version control,"
                    + " so the goal fails on every other machine"
                    + "\n  fix: " + COMMITTED);
        }
        summarize(summary);
    }

    private String fixHint() {
        return mavenCommand("generate", true) + "\n  before it, " + mavenCommand("plan", true)
                + " shows what Kubernetes will do with the change";
    }
}
