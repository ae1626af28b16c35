package dev.statefulstack.maven;

import java.io.File;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.artifact.DependencyResolutionRequiredException;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;
import org.jspecify.annotations.Nullable;

/** A goal that runs a command of the library, and the one place that turns its exit code into what Maven knows. */
@SuppressWarnings("NullAway.Init") // Maven sets the parameters
public abstract class LibraryMojoBase extends AbstractMojo {
    /** The command found something wrong, in the words of {@code Main}. */
    private static final int WRONG = 1;

    /** An option of a command, as it names it when it is given something unusable. */
    private static final Pattern OPTION = Pattern.compile("(?:option )?'?--([a-z]+(?:-[a-z]+)*)'?(?=:)");

    /** A line that is not indented begins the next remark. */
    private static final Pattern REMARK = Pattern.compile("\\R(?=\\S)");

    /** How remarks begin that are only worth knowing. */
    private static final String INFO = "info ";

    @Parameter(defaultValue = "${project}", readonly = true)
    private MavenProject project;

    @Parameter(defaultValue = "${session}", readonly = true)
    private MavenSession session;

    @Parameter(defaultValue = "${plugin.artifacts}", readonly = true)
    private List<Artifact> pluginArtifacts;

    @Parameter(defaultValue = "${plugin.version}", readonly = true)
    private String pluginVersion;

    @Parameter(defaultValue = "${maven.version}", readonly = true)
    private String mavenVersion;

    /** Whether findings that are only worth knowing are listed, and not only counted. */
    @Parameter(property = "statefulstack.infos", defaultValue = "false")
    private boolean infos;

    /** Whether all goals do nothing. */
    @Parameter(property = "statefulstack.skip", defaultValue = "false")
    private boolean skip;

    /** Whether the goal has nothing to do here. */
    boolean isSkipped() {
        return skip;
    }

    /** The option that goes with {@link #infos}. */
    final List<String> infos() {
        return infos ? List.of("--infos") : List.of();
    }

    /** Whether the goal needs Bouncy Castle, which the plugin has and the project does not inherit. */
    boolean signsCertificates() {
        return false;
    }

    /** What the goal does. */
    abstract void run(Library library) throws MojoExecutionException, MojoFailureException;

    @Override
    public final void execute() throws MojoExecutionException, MojoFailureException {
        if (isSkipped()) {
            getLog().info("skipped");
            return;
        }
        try (Library library = Library.on(classPath(), own(), pluginVersion)) {
            run(library);
        }
    }

    /**
     * Runs a command.
     *
     * @return what it wrote to standard output; what it said besides is logged as a warning
     * @throws MojoFailureException if it finds something wrong
     * @throws MojoExecutionException if it cannot do its work
     */
    final String run(Library library, List<String> command) throws MojoExecutionException, MojoFailureException {
        Library.Outcome outcome = library.run(command);
        if (outcome.exitCode() != 0) {
            tell(outcome);
        }
        judge(outcome, null);
        return outcome.out();
    }

    /**
     * Logs what a command said besides, or ends the goal as the command ended.
     *
     * @param output the file that says what was found, or null for the log
     * @throws MojoFailureException if it found something wrong
     * @throws MojoExecutionException if it could not do its work
     */
    private void judge(Library.Outcome outcome, @Nullable File output)
            throws MojoExecutionException, MojoFailureException {
        log(outcome.remarks());
        if (outcome.exitCode() == 0) {
            return;
        }
        String found = output == null ? "see the messages above" : "see " + output;
        String said = outcome.failure().isEmpty() ? found : outcome.failure();
        if (!results().isPrintable(said)) {
            results().error(said);
            said = "see the messages above";
        }
        if (outcome.exitCode() == WRONG) {
            throw new MojoFailureException(said);
        }
        throw new MojoExecutionException(
                OPTION.matcher(said).replaceFirst(option -> "parameter " + parameter(option.group(1))));
    }

    /** The name in the POM of what is an option of the command: layout for layout, failOn for fail-on. */
    String parameter(String option) {
        if (option.equals("environment") || option.equals("provider")) {
            return option + "s";
        }
        StringBuilder name = new StringBuilder();
        for (String word : option.split("-", -1)) {
            name.append(name.length() == 0 ? word : word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1));
        }
        return name.toString();
    }

    /**
     * The items of a list.
     *
     * @param parameter its name in the POM
     * @param example what an item looks like
     * @throws MojoExecutionException if one is empty, as of {@code <keep><x/></keep>}
     */
    static List<String> items(String parameter, List<@Nullable String> list, String example)
            throws MojoExecutionException {
        List<String> items = new ArrayList<>();
        for (String item : list) {
            if (item == null || item.isBlank()) {
                throw new MojoExecutionException("the parameter " + parameter + " has an empty item"
                        + "\n  fix: remove it, or write one such as <item>" + example + "</item>");
            }
            items.add(item);
        }
        return items;
    }

    /** Each remark by itself, and what is only worth knowing not as a warning. */
    private void log(String remarks) throws MojoExecutionException {
        for (String remark : REMARK.split(remarks.replace("--infos", "-Dstatefulstack.infos"), -1)) {
            if (remark.startsWith(INFO)) {
                results().info(remark);
            } else if (!remark.isEmpty()) {
                results().warn(remark);
            }
        }
    }

    final void info(String said) throws MojoExecutionException {
        for (String line : said.lines().toList()) {
            results().info(line);
        }
    }

    private Results results() {
        return new Results(getLog(), mavenVersion);
    }

    /** Logs what a command found, or writes it to a file, and then ends the goal as the command ended. */
    final void report(Library.Outcome outcome, @Nullable File output)
            throws MojoExecutionException, MojoFailureException {
        if (output == null) {
            tell(outcome);
        } else {
            Documents.write(outcome.out(), output, mavenVersion);
        }
        judge(outcome, output);
    }

    /**
     * Logs what a command wrote; where it found something wrong, as an error, which mvn -q shows as well. It is one message,
     * so that Maven writes nothing before commands that people copy.
     */
    private void tell(Library.Outcome outcome) throws MojoExecutionException {
        String said = outcome.out().isEmpty() ? "" : "\n" + outcome.out().stripTrailing();
        if (said.isEmpty()) {
            return;
        }
        if (outcome.exitCode() == 0) {
            results().info(said);
        } else {
            results().error(said);
        }
    }

    final MavenProject project() {
        return project;
    }

    final MavenSession session() {
        return session;
    }

    final String mavenVersion() {
        return mavenVersion;
    }

    /** The project's classes and dependencies, those that only the compiler needs as well. */
    private List<File> classPath() throws MojoExecutionException {
        Set<File> files = new LinkedHashSet<>();
        // First, because its jars do not work with a part of another version that the project may have.
        for (Artifact artifact : pluginArtifacts) {
            if (signsCertificates() && artifact.getGroupId().equals("org.bouncycastle")) {
                files.add(artifact.getFile());
            }
        }
        try {
            for (String element : project.getRuntimeClasspathElements()) {
                files.add(new File(element));
            }
            for (String element : project.getCompileClasspathElements()) {
                files.add(new File(element));
            }
        } catch (DependencyResolutionRequiredException e) {
            throw new MojoExecutionException("the project's class path is not known: " + e.getMessage(), e);
        }
        return List.copyOf(files);
    }

    private List<File> own() {
        List<File> files = new ArrayList<>();
        for (Artifact artifact : pluginArtifacts) {
            files.add(artifact.getFile());
        }
        return files;
    }
}
