package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.cli.project.Progress;
import dev.statefulstack.internal.cli.project.Project;
import dev.statefulstack.internal.cli.project.StackSources;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that select the sources of a project's stacks. */
@SuppressWarnings("NullAway.Init") // picocli sets the command
final class SourceOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--classes",
            paramLabel = "FOLDER",
            description =
                    "A directory of compiled classes to scan for StackProvider implementations. Their dependencies must be"
                            + " on the class path.")
    private final List<Path> classes = new ArrayList<>();

    @Option(
            names = "--provider",
            paramLabel = "CLASS",
            description = "The class name of a StackProvider. Disables scanning.")
    private final List<String> providers = new ArrayList<>();

    @Option(
            names = "--scripts",
            paramLabel = "PATH",
            description =
                    "A jshell script, or a directory of scripts. Each subdirectory is an environment of the same name.")
    private @Nullable Path scripts;

    @Option(names = "--stack-traces", description = "Prints the full stack trace if a provider throws an exception.")
    private boolean stackTraces;

    @Mixin
    private final ScriptOptions script = new ScriptOptions();

    Project project(PrintStream err, Progress progress) {
        return new Project(sources(), err, script.listsInfos(), progress);
    }

    /** Returns a project for this script, which replaces {@code --scripts}. */
    Project project(Path file, PrintStream err) {
        select(file);
        return project(err, Progress.NONE);
    }

    /** Takes the stacks from this script. */
    void select(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new ParameterException(command.commandLine(), "there is no script " + file);
        }
        scripts = file;
    }

    /** Fails if an option names stacks too. */
    void refuseWith(String argument) {
        if (areGiven()) {
            throw new ParameterException(
                    command.commandLine(),
                    "'" + argument
                            + "' and --classes, --provider or --scripts both name manifests\n  fix: leave out one of them");
        }
    }

    boolean areGiven() {
        return !classes.isEmpty() || !providers.isEmpty() || scripts != null;
    }

    /**
     * Fails if no source option is set.
     *
     * @param before a prefix for the message, which names what else is missing
     */
    void requireSource(String before) {
        if (!areGiven()) {
            throw new ParameterException(
                    command.commandLine(),
                    before + "no source of stacks is set; use --classes, --provider or --scripts"
                            + (before.isEmpty()
                                    ? ", or name a script"
                                    : ", or pass a script, a directory or a file as NEW"));
        }
    }

    /** Fails if a path does not exist: a mistyped path would look like a project without stacks. */
    void requireExisting() {
        for (Path folder : classes) {
            requireExisting("--classes", folder);
        }
        if (scripts != null) {
            requireExisting("--scripts", scripts);
        }
    }

    private void requireExisting(String option, Path path) {
        if (Files.notExists(path)) {
            throw new ParameterException(
                    command.commandLine(),
                    option + ": there is no " + path + "; paths are relative to "
                            + Path.of("").toAbsolutePath());
        }
    }

    private StackSources sources() {
        return new StackSources(classes, providers, scripts, script.cache(), stackTraces);
    }
}
