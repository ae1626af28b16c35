package dev.statefulstack.internal.maven;

import dev.statefulstack.internal.cli.project.Project;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import org.apache.maven.model.Plugin;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.project.MavenProject;

/**
 * Fails if the generated manifests are out of date: a file is missing, changed or left over. Writes nothing.
 */
@Mojo(
        name = "check",
        defaultPhase = LifecyclePhase.VERIFY,
        requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME,
        threadSafe = true)
@SuppressWarnings("NullAway.Init") // Maven sets the parameters
public final class CheckMojo extends FolderMojoBase {
    private static final String COMMAND_LINE = "default-cli";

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
        info(summary);
    }

    /** Returns the generate command for the same working directory and execution. */
    private String fixHint() {
        MavenProject top = session().getTopLevelProject();
        StringBuilder command = new StringBuilder("mvn");
        Path pom = top.getFile().toPath();
        Path here = Path.of(session().getSystemProperties().getProperty("user.dir"));
        if (!pom.equals(here.resolve("pom.xml"))) {
            command.append(" -f ").append(quoted(pom.startsWith(here) ? here.relativize(pom) : pom));
        }
        if (!project().equals(top)) {
            // -am also builds the modules that it depends on; -f MODULE would look for them in the repository.
            command.append(" -pl :").append(project().getArtifactId()).append(" -am");
        }
        for (String property : new TreeSet<>(session().getUserProperties().stringPropertyNames())) {
            if (property.startsWith("statefulstack.")) {
                command.append(" -D")
                        .append(quoted(
                                property + "=" + session().getUserProperties().getProperty(property)));
            }
        }
        Plugin plugin = execution().getPlugin();
        // Maven resolves a plugin prefix in the top-level project.
        command.append(" compile ")
                .append(top.getPlugin(plugin.getKey()) == null ? plugin.getId() : "statefulstack")
                .append(':');
        String id = execution().getExecutionId();
        String same = id.equals(COMMAND_LINE) ? "" : "@" + id;
        return command + "generate" + same + "\n  before it, " + command + "plan" + same
                + " shows what Kubernetes will do with the change";
    }

    private static String quoted(Object text) {
        String word = text.toString();
        return word.matches("[\\w.,:/\\\\=@+-]+") ? word : '"' + word + '"';
    }
}
