package dev.statefulstack.internal.maven;

import dev.statefulstack.internal.cli.project.Project;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.maven.model.Plugin;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;
import org.jspecify.annotations.Nullable;

/** A goal that works on the output directory. */
@SuppressWarnings("NullAway.Init") // Maven sets the parameters
public abstract class FolderMojoBase extends StacksMojoBase {
    private static final String COMMAND_LINE = "default-cli";

    private static final Pattern PROMOTION = Pattern.compile(Project.GENERATE + " --environment (.*)");

    /** The directory of the generated manifests. To keep them in version control, use a directory outside target. */
    @Parameter(
            property = "statefulstack.outputDirectory",
            defaultValue = "${project.build.directory}/generated-manifests")
    private File outputDirectory;

    /**
     * How manifests are split into files: "stack" writes one file per stack (kafka.yaml), and "resource" one per object
     * (kafka/kafka.statefulset.yaml). "split" is like "stack", with the library's programs in kafka.programs.yaml.
     * "helm" writes a Helm chart, with files/kafka.yaml. Each environment has a subdirectory.
     */
    @Parameter(property = "statefulstack.layout", defaultValue = "stack")
    private String layout;

    /** Adds a kustomization.yaml to each environment, which lists its manifests. */
    @Parameter(property = "statefulstack.kustomization", defaultValue = "false")
    private boolean kustomization;

    /**
     * Glob patterns for hand-written manifests that belong in the output directory, such as base/** or kustomization.yaml.
     */
    @Parameter(property = "statefulstack.keep")
    private List<@Nullable String> keep;

    @Parameter(defaultValue = "${mojoExecution}", readonly = true)
    private MojoExecution execution;

    final File outputDirectory() {
        return outputDirectory;
    }

    /** Returns whether the output directory is inside the build directory, such as target. */
    final boolean isInBuildDirectory() {
        return outputDirectory
                .toPath()
                .normalize()
                .startsWith(Path.of(project().getBuild().getDirectory()));
    }

    /** Returns the command with the options for the output directory. */
    final List<String> folderCommand(String name) throws MojoExecutionException {
        if (project().getBasedir().toPath().startsWith(outputDirectory.toPath().normalize())) {
            throw new MojoExecutionException(
                    "outputDirectory is " + outputDirectory + ", which contains the project itself"
                            + "\n  why: every YAML file in it would count as a manifest, including those in target and .git"
                            + "\n  fix: <outputDirectory>${project.basedir}/manifests</outputDirectory>");
        }
        new Executions(project(), execution).requireSeparateOutputDirectories();
        List<String> command = command(name);
        command.addAll(List.of("--output", outputDirectory.getPath(), "--layout", layout));
        command.addAll(
                List.of("--owner", project().getGroupId() + ":" + project().getArtifactId()));
        if (kustomization) {
            command.add("--kustomization");
        }
        for (String pattern : items("keep", keep, "kustomization.yaml")) {
            command.addAll(List.of("--keep", pattern));
        }
        return command;
    }

    @Override
    @Nullable
    final String environment() {
        String named = super.environment();
        return named == null && selectsEmptyName(session().getUserProperties()) ? "" : named;
    }

    /** Maven reads an empty property as an empty list, so a shell variable that is not set would promote all environments. */
    static boolean selectsEmptyName(Properties properties) {
        return "".equals(properties.getProperty("statefulstack.environments"));
    }

    /** Logs a command's output, with Maven's form of the command that promotes what is pending. */
    final void summarize(String output) throws MojoExecutionException {
        info(PROMOTION
                .matcher(output)
                .replaceAll(found -> Matcher.quoteReplacement(mavenCommand("generate", false)
                        + " -Dstatefulstack.environments="
                        + found.group(1).replace(" --environment ", ","))));
    }

    /**
     * Returns the command for a goal with the same working directory and execution.
     *
     * @param hasSelection whether it also has the same environments
     */
    final String mavenCommand(String goal, boolean hasSelection) {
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
            if (property.startsWith("statefulstack.")
                    && (hasSelection || !property.startsWith("statefulstack.environment"))) {
                command.append(" -D")
                        .append(quoted(
                                property + "=" + session().getUserProperties().getProperty(property)));
            }
        }
        Plugin plugin = execution.getPlugin();
        // Maven resolves a plugin prefix in the top-level project.
        command.append(" compile ")
                .append(top.getPlugin(plugin.getKey()) == null ? plugin.getId() : "statefulstack")
                .append(':');
        String id = execution.getExecutionId();
        return command + goal + (id.equals(COMMAND_LINE) ? "" : "@" + id);
    }

    private static String quoted(Object text) {
        String word = text.toString();
        return word.matches("[\\w.,:/\\\\=@+-]+") ? word : '"' + word + '"';
    }
}
