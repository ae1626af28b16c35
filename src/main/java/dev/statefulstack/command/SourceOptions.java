package dev.statefulstack.command;

import dev.statefulstack.project.Progress;
import dev.statefulstack.project.Project;
import dev.statefulstack.project.Sources;
import dev.statefulstack.script.ScriptCache;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Where the stacks of a project come from, on the command line. */
@SuppressWarnings("NullAway.Init") // picocli sets the command
final class SourceOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--classes",
            paramLabel = "FOLDER",
            description =
                    "Compiled classes that are searched for providers of stacks. Libraries that they need must be on the"
                            + " class path.")
    private final List<Path> classes = new ArrayList<>();

    @Option(
            names = "--provider",
            paramLabel = "CLASS",
            description = "A provider of stacks, by name. Nothing is searched then.")
    private final List<String> providers = new ArrayList<>();

    @Option(
            names = "--scripts",
            paramLabel = "PATH",
            description =
                    "A jshell script, or a folder of them; those in a folder of it belong to the environment of that name.")
    private @Nullable Path scripts;

    @Option(names = "--stack-traces", description = "Shows where a provider throws in full.")
    private boolean stackTraces;

    @Option(names = "--no-cache", description = "Compiles scripts even if they have not changed.")
    private boolean noCache;

    @Option(names = "--infos", description = "Lists findings of severity info too; else they are counted.")
    private boolean infos;

    /** A project whose stacks come from there. */
    Project project(PrintStream err, Progress progress) {
        return new Project(sources(), err, infos, progress);
    }

    /** A project of one script, whatever the options name. */
    Project project(Path script, PrintStream err) {
        if (!Files.isRegularFile(script)) {
            throw new ParameterException(command.commandLine(), "there is no script " + script);
        }
        scripts = script;
        return project(err, Progress.NONE);
    }

    boolean areGiven() {
        return !classes.isEmpty() || !providers.isEmpty() || scripts != null;
    }

    /**
     * Looks whether one was used.
     *
     * @param before what else is missing, to be said first
     */
    void refuseNone(String before) {
        if (!areGiven()) {
            throw new ParameterException(
                    command.commandLine(),
                    before + "nothing says where the project's stacks come from; use --classes, --provider or --scripts"
                            + (before.isEmpty() ? "" : ", or name a folder or file as NEW"));
        }
    }

    /** Looks whether the folders and files are there: a mistyped one would look like a project without stacks. */
    void refuseMissing() {
        for (Path folder : classes) {
            refuseMissing("--classes", folder);
        }
        if (scripts != null) {
            refuseMissing("--scripts", scripts);
        }
    }

    private void refuseMissing(String option, Path path) {
        if (Files.notExists(path)) {
            throw new ParameterException(
                    command.commandLine(),
                    option + ": there is no " + path + "; paths are relative to "
                            + Path.of("").toAbsolutePath());
        }
    }

    private Sources sources() {
        return new Sources(
                classes, providers, scripts, noCache ? ScriptCache.none() : ScriptCache.ofUser(), stackTraces);
    }
}
