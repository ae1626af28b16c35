package dev.statefulstack.internal.maven;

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

/** A goal that runs a command of the library, and translates its exit code into Maven's exceptions. */
@SuppressWarnings("NullAway.Init") // Maven sets the parameters
public abstract class LibraryMojoBase extends AbstractMojo {
    /** The exit code of a command that found a problem. */
    private static final int PROBLEM_FOUND = 1;

    /** Matches the option that an error message about invalid input names. */
    private static final Pattern OPTION = Pattern.compile("(?:option )?'?--([a-z]+(?:-[a-z]+)*)'?(?=:)");

    /** A line that is not indented starts the next message. */
    private static final Pattern REMARK = Pattern.compile("\\R(?=\\S)");

    /** The prefix of informational messages. */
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

    /** Also lists info findings. By default, they are only counted. */
    @Parameter(property = "statefulstack.infos", defaultValue = "false")
    private boolean infos;

    /** Skips all goals. */
    @Parameter(property = "statefulstack.skip", defaultValue = "false")
    private boolean skip;

    boolean isSkipped() {
        return skip;
    }

    /** Returns the command-line option for {@link #infos}. */
    final List<String> infos() {
        return infos ? List.of("--infos") : List.of();
    }

    /** Returns the command-line options for the parameters kustomize and remoteBases. */
    static List<String> kustomizeOptions(@Nullable String program, boolean remoteBases) {
        List<String> options = new ArrayList<>();
        if (program != null) {
            options.add("--kustomize=" + program);
        }
        if (remoteBases) {
            options.add("--remote-bases");
        }
        return options;
    }

    /** Whether the goal needs Bouncy Castle, which the plugin has and the project does not inherit. */
    boolean signsCertificates() {
        return false;
    }

    /** Whether the goal runs code that may use the project's classes. */
    boolean usesClasses() {
        return false;
    }

    /** Whether there is a project, and it has been compiled at some time. */
    final boolean hasClasses() {
        return project.getFile() != null && new File(project.getBuild().getOutputDirectory()).isDirectory();
    }

    abstract void run(Library library) throws MojoExecutionException, MojoFailureException;

    @Override
    public final void execute() throws MojoExecutionException, MojoFailureException {
        if (isSkipped()) {
            getLog().info("skipped");
            return;
        }
        if (usesClasses()) {
            new Freshness(session, project, Goals.nameOf(getClass())).require();
        }
        try (Library library = Library.on(classPath(), pluginClassPath(), pluginVersion)) {
            run(library);
        }
    }

    /**
     * Runs a command.
     *
     * @return its standard output; its other messages are logged
     * @throws MojoFailureException if the command finds a problem
     * @throws MojoExecutionException if the command cannot run
     */
    final String run(Library library, List<String> command) throws MojoExecutionException, MojoFailureException {
        Library.Outcome outcome = library.run(command);
        if (outcome.exitCode() != 0) {
            logOutput(outcome);
        }
        checkOutcome(outcome, null);
        return outcome.out();
    }

    /**
     * Logs a command's warnings, and fails the goal if the command failed.
     *
     * @param output the file that contains the findings, or null if they are in the log
     * @throws MojoFailureException if the command found a problem
     * @throws MojoExecutionException if the command could not run
     */
    private void checkOutcome(Library.Outcome outcome, @Nullable File output)
            throws MojoExecutionException, MojoFailureException {
        log(outcome.warnings());
        if (outcome.exitCode() == 0) {
            return;
        }
        String found = output == null ? "see the messages above" : "see " + output;
        String message = outcome.failure().isEmpty() ? found : withProperties(outcome.failure());
        if (!results().isPrintable(message)) {
            results().error(message);
            message = "see the messages above";
        }
        if (outcome.exitCode() == PROBLEM_FOUND) {
            throw new MojoFailureException(message);
        }
        throw new MojoExecutionException(
                OPTION.matcher(message).replaceFirst(option -> "parameter " + parameter(option.group(1))));
    }

    /** Returns the POM parameter for a command-line option, such as failOn for fail-on. */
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
     * Validates the items of a list parameter.
     *
     * @param parameter its name in the POM
     * @param example what an item looks like
     * @throws MojoExecutionException if an item is empty, as in {@code <keep><x/></keep>}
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

    /** Returns a command's message with the goal's properties instead of flags. */
    final String withProperties(String message) {
        return Flags.asProperties(Goals.nameOf(getClass()), message);
    }

    /** Returns a command's output as the goal writes it to a file. */
    String inFile(String output) {
        return withProperties(output);
    }

    /** Logs each message separately, at the level info or warning. */
    private void log(String remarks) throws MojoExecutionException {
        for (String remark : REMARK.split(withProperties(remarks), -1)) {
            if (remark.startsWith(INFO)) {
                results().info(remark);
            } else if (!remark.isEmpty()) {
                results().warn(remark);
            }
        }
    }

    final void info(String text) throws MojoExecutionException {
        for (String line : text.lines().toList()) {
            results().info(line);
        }
    }

    private Results results() {
        return new Results(getLog(), mavenVersion);
    }

    /** Logs a command's output or writes it to a file, and then fails the goal if the command failed. */
    final void report(Library.Outcome outcome, @Nullable File output)
            throws MojoExecutionException, MojoFailureException {
        if (output == null) {
            logOutput(outcome);
        } else {
            GoalOutput.write(inFile(outcome.out()), output, mavenVersion);
        }
        checkOutcome(outcome, output);
    }

    /**
     * Logs a command's output; after a failure as an error, which mvn -q also shows. The output is one message, so that Maven
     * adds no prefix to commands that users copy.
     */
    private void logOutput(Library.Outcome outcome) throws MojoExecutionException {
        String text = outcome.out().isEmpty()
                ? ""
                : "\n" + withProperties(outcome.out()).stripTrailing();
        if (text.isEmpty()) {
            return;
        }
        if (outcome.exitCode() == 0) {
            results().info(text);
        } else {
            results().error(text);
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

    /** Returns the project's classes and dependencies, including compile-only ones. */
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
            throw new MojoExecutionException("the project's class path cannot be resolved: " + e.getMessage(), e);
        }
        return List.copyOf(files);
    }

    private List<File> pluginClassPath() {
        List<File> files = new ArrayList<>();
        for (Artifact artifact : pluginArtifacts) {
            files.add(artifact.getFile());
        }
        return files;
    }
}
