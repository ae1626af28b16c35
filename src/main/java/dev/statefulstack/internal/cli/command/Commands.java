package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.cli.project.Layout;
import dev.statefulstack.internal.cli.script.ScriptCache;
import dev.statefulstack.internal.cli.script.ScriptRunner;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.text.files.FileNames;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The top-level command, and the output streams that its subcommands share. */
@Command(
        name = "statefulstack",
        description = "Generates, checks and applies Kubernetes manifests for stateful systems.",
        mixinStandardHelpOptions = true,
        versionProvider = Commands.Version.class,
        synopsisSubcommandLabel = "COMMAND")
public final class Commands {
    /** In the order of the help. */
    static final List<Class<?>> ALL = List.of(
            InitCommand.class,
            RunCommand.class,
            LintCommand.class,
            DiagramCommand.class,
            ImportCommand.class,
            GenerateCommand.class,
            CheckCommand.class,
            PrintCommand.class,
            RequirementsCommand.class,
            ImagesCommand.class,
            PatchCommand.class,
            ComposeCommand.class,
            PlanCommand.class,
            ApplyCommand.class,
            SwitchoverCommand.class,
            RestartCommand.class,
            ReplaceCommand.class,
            RebalanceCommand.class,
            SecretsCommand.class,
            BackupsCommand.class,
            StatusCommand.class,
            ShellCommand.class,
            PortForwardCommand.class,
            DoctorCommand.class,
            ExplainCommand.class);

    final PrintStream out;
    final PrintStream err;
    final PrintStream failure;

    /** Standard output for YAML and JSON, which {@link #context} must not change. */
    final PrintStream data;

    final PrintedContext context = new PrintedContext();

    /** Whether {@link #out} is the JVM's standard output, which may be a terminal, and not a buffer. */
    final boolean isStandardOut;

    final boolean isStandardErr;

    /** Wraps the streams in UTF-8 ones: the JVM's own print a question mark for each character that the locale lacks. */
    private Commands(PrintStream out, PrintStream err, PrintStream failure) {
        data = new PrintStream(out, false, StandardCharsets.UTF_8);
        this.out = context.addedTo(out);
        this.err = context.addedTo(err);
        this.failure = failure.equals(err) ? this.err : context.addedTo(failure);
        isStandardOut = out.equals(System.out);
        isStandardErr = err.equals(System.err);
    }

    /**
     * Runs one command.
     *
     * @param out receives the command's result
     * @param err receives warnings, and what users' code prints
     * @param failure receives the reason for a failure, so that the caller can separate it from warnings
     * @return the exit code: 0 for success, 1 if the command found a problem, 2 for invalid input, 3 if apply paused
     */
    public static int run(PrintStream out, PrintStream err, PrintStream failure, String... arguments) {
        return new Commands(out, err, failure).run(arguments);
    }

    private int run(String... arguments) {
        if (isPlain("run", arguments) && arguments.length == 2) {
            return new ScriptRunner(data, err, ScriptCache.ofUser()).run(arguments[1]);
        }
        int exitCode;
        try {
            exitCode = isPlain("lint", arguments)
                    ? LintCommand.of(this, List.of(arguments).subList(1, arguments.length))
                            .call()
                    : execute(arguments);
        } catch (InvalidPathException e) {
            exitCode = report(e);
        } catch (OutOfMemoryError e) {
            long maxMiB = Runtime.getRuntime().maxMemory() >> 20;
            failure.println("out of memory: the Java heap is limited to " + maxMiB + " MiB\n  fix: pass fewer"
                    + " files, or raise the limit: JAVA_TOOL_OPTIONS=-Xmx" + 4 * (maxMiB / 1024 + 1) + "g");
            exitCode = CommandLine.ExitCode.USAGE;
        }
        // A full disk or a closed pipe: the stream swallows the reason.
        if (out.checkError()) {
            failure.println("not everything could be written to standard output");
            exitCode = CommandLine.ExitCode.USAGE;
        }
        err.flush();
        failure.flush();
        return exitCode;
    }

    /** Prints what is wrong with a script, and returns the exit code. */
    int report(UserError problem) {
        failure.println(Printable.text(String.valueOf(problem.getMessage())));
        return problem.exitCode();
    }

    private int report(InvalidPathException e) {
        failure.println(Printable.line(e.getInput() + ": " + e.getReason()));
        return CommandLine.ExitCode.USAGE;
    }

    private int execute(String... arguments) {
        CommandLine line = new CommandLine(this);
        addCommands(line, arguments.length == 0 ? "" : arguments[0]);
        line.getSubcommands().values().forEach(command -> ClusterInput.reportTo(context, command.getCommandSpec()));
        return line.setCaseInsensitiveEnumValuesAllowed(true)
                // A command for a pod has its own use for words such as @file.
                .setExpandAtFiles(arguments.length == 0 || !arguments[0].equals("shell"))
                .registerConverter(Layout.class, Commands::layout)
                .registerConverter(Path.class, Commands::path)
                .setParameterExceptionHandler(this::reportUsageError)
                .setExecutionExceptionHandler((e, _, _) -> {
                    if (e instanceof InvalidPathException invalid) {
                        return report(invalid);
                    }
                    throw e;
                })
                .setOut(new PrintWriter(out, true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(err, true, StandardCharsets.UTF_8))
                .execute(arguments);
    }

    /** picocli's converter would list the names of the enum constants, not the values that users type. */
    private static Layout layout(String text) {
        for (Layout layout : Layout.values()) {
            if (layout.toString().equalsIgnoreCase(text)) {
                return layout;
            }
        }
        throw new TypeConversionException(
                "expected one of " + Arrays.toString(Layout.values()) + " but was '" + text + "'");
    }

    private static Path path(String name) {
        try {
            return FileNames.path(name);
        } catch (InvalidPathException e) {
            throw new TypeConversionException("'" + name + "': " + e.getReason());
        }
    }

    /** Registers only the requested command if it exists: registering all of them takes a fifth of the startup time. */
    private static void addCommands(CommandLine line, String typed) {
        for (Class<?> command : ALL) {
            if (command.getAnnotation(Command.class).name().equals(typed)) {
                line.addSubcommand(command);
                return;
            }
        }
        ALL.forEach(line::addSubcommand);
        line.addSubcommand(new CommandLine.HelpCommand()).addSubcommand("completion", completion());
    }

    /** Accepts the shell's name, as kubectl and Helm do. One script serves both shells. */
    private static CommandLine completion() {
        CommandLine command = new CommandLine(new AutoComplete.GenerateCompletion());
        command.getCommandSpec()
                .addPositional(CommandLine.Model.PositionalParamSpec.builder()
                        .paramLabel("bash|zsh")
                        .index("0")
                        .arity("0..1")
                        .required(false)
                        .type(Shell.class)
                        .build());
        return command;
    }

    enum Shell {
        BASH,
        ZSH
    }

    /**
     * Returns whether the arguments are this command with paths and no options. That case bypasses picocli, whose reflection
     * doubles the run time of a cached script, and adds a quarter to a lint of some hundred manifests.
     */
    private static boolean isPlain(String command, String[] arguments) {
        for (String argument : arguments) {
            // An option, or an argument file.
            if (argument.isEmpty() || "-@".indexOf(argument.charAt(0)) >= 0) {
                return false;
            }
        }
        return arguments.length > 1 && arguments[0].equals(command);
    }

    /** Prints the error and the synopsis. The full help would hide the error. */
    private int reportUsageError(ParameterException wrong, String[] arguments) {
        CommandLine command = wrong.getCommandLine();
        if (!failure.equals(err)) {
            // Only Maven separates failures, and its user typed no command line.
            failure.println(wrong.getMessage());
            return command.getCommandSpec().exitCodeOnInvalidInput();
        }
        PrintWriter err = command.getErr();
        err.println(wrong.getMessage());
        List<String> unknown = wrong instanceof UnmatchedArgumentException unmatched
                ? unmatched.getUnmatched()
                : command.getUnmatchedArguments();
        if (!unknown.isEmpty()) {
            UsageHints.of(command.getCommandSpec(), unknown.getFirst()).ifPresent(err::println);
        }
        err.print(command.getHelp().fullSynopsis());
        if (command.getParent() == null) {
            err.println(
                    "Commands: " + String.join(", ", command.getSubcommands().keySet()));
        }
        err.println("Try '" + command.getCommandSpec().qualifiedName() + " --help' for more.");
        return command.getCommandSpec().exitCodeOnInvalidInput();
    }

    /** Provides the version from the jar's manifest, and the commit if the build has recorded one. */
    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() throws IOException {
            String version = Commands.class.getPackage().getImplementationVersion();
            return new String[] {"statefulstack " + (version == null ? "(not from a jar)" : version) + commit()};
        }

        /** Returns the suffix that names the commit, or an empty string. Only the CLI's jar has the file. */
        private static String commit() throws IOException {
            try (InputStream file = Commands.class.getResourceAsStream("/dev/statefulstack/commit.txt")) {
                String commit = file == null ? "" : new String(file.readAllBytes(), StandardCharsets.UTF_8);
                return commit.isEmpty() ? "" : " (commit " + commit + ")";
            }
        }
    }
}
