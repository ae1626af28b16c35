package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.cli.project.Project;
import dev.statefulstack.internal.cli.script.UserCode;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.findings.Printable;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** A command that works on the stacks of a project. */
@SuppressWarnings("NullAway.Init") // picocli sets the parent
abstract class ProjectCommand extends CommandBase {
    static final String JVM_EXITED = "the JVM exited before the command finished"
            + "\n  why: the run was interrupted, or a provider, an edit or one of their libraries calls System.exit"
            + "\n  fix: throw an exception instead of calling System.exit";

    @Spec
    private CommandSpec spec;

    @Parameters(arity = "0..1", paramLabel = "SCRIPT", description = "A .jsh script. Default: the project's stacks")
    private @Nullable Path script;

    @Mixin
    private final SourceOptions sources = new SourceOptions();

    /** Runs the command, and returns the text to print. */
    abstract String run(Project project) throws UserError, IOException;

    @Override
    public final Integer call() {
        if (script != null) {
            sources.refuseWith(script.toString());
            if (!ScriptOptions.isScript(script.toString())) {
                throw new ParameterException(
                        spec.commandLine(),
                        "'" + script + "' is not a .jsh script, and " + spec.name()
                                + " reads stacks, not manifests\n  fix: name a script, or a directory of scripts with --scripts");
            }
            sources.select(script);
        }
        sources.requireSource("");
        if (!isGoal()) {
            // The Maven goals pass default directories, which a project may lack.
            sources.requireExisting();
        }
        // The whole command counts as user code: stacks run their edits when they generate manifests.
        return UserCode.run(main.err, JVM_EXITED, this::exitCode);
    }

    /** Whether the command runs as a Maven goal, which collects its failure apart from its warnings. */
    final boolean isGoal() {
        return !main.failure.equals(main.err);
    }

    private Integer exitCode() {
        try {
            main.out.print(answer());
            main.out.flush();
            return CommandLine.ExitCode.OK;
        } catch (UserError e) {
            main.failure.println(Printable.text(String.valueOf(e.getMessage())));
            return e.exitCode();
        } catch (IOException e) {
            main.failure.println(Printable.text("a file cannot be read or written: " + e));
            return CommandLine.ExitCode.USAGE;
        }
    }

    /** Erases the progress line before it returns, so that the output starts on an empty line. */
    private String answer() throws UserError, IOException {
        try (ProgressLine progress = ProgressLine.on(main)) {
            return run(sources.project(main.err, progress));
        }
    }

    static String line(String text) {
        return text.isEmpty() ? "" : text + System.lineSeparator();
    }
}
