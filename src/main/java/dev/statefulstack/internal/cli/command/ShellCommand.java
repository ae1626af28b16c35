package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.ops.cluster.Foreground;
import dev.statefulstack.internal.ops.shell.Shell;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** {@code shell}: the system's own client, as administrator or as a login. */
@Command(
        name = "shell",
        customSynopsis = "statefulstack shell [OPTIONS] NAME [MANIFESTS] [-- COMMAND...]",
        description = {
            "Opens a running stack's own client as administrator or as a login, on the primary if there is one.",
            "After --, runs one command there instead, with your standard input. Uses kubectl exec."
        },
        preprocessor = ShellCommand.CommandTaker.class,
        exitCodeList = {
            "0:the client has succeeded; if it fails, its exit code is passed on",
            "1:the stack is stopped, or has no primary",
            "2:the command line is wrong, or the stack or the login cannot be read"
        })
final class ShellCommand extends CommandBase {
    @Mixin
    private final StackInput input = new StackInput();

    @Mixin
    private final DestinationOptions destination = new DestinationOptions();

    private final List<String> command = new ArrayList<>();

    /** Takes the words after {@code --}, of which picocli would read the first as MANIFESTS. */
    static final class CommandTaker implements IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli's type, with the last argument at the bottom
        public boolean preprocess(Stack<String> arguments, CommandSpec spec, ArgSpec none, Map<String, Object> info) {
            List<String> taken = arguments.subList(0, arguments.lastIndexOf("--") + 1);
            for (int i = taken.size() - 2; i >= 0; i--) {
                ((ShellCommand) spec.userObject()).command.add(taken.get(i));
            }
            taken.clear();
            return false;
        }
    }

    @Override
    public Integer call() {
        return Terminal.exitCode(main, "shell", () -> {
            StackInput.Named named = input.one(main.err);
            Shell shell = new Shell(
                    named.cluster(),
                    Foreground.in(named.cluster().context()),
                    named.stack(),
                    destination.in(named.cluster(), named.stack()),
                    destination.account(named),
                    ProgressLine.isTerminal(),
                    main.err);
            main.err.flush();
            return command.isEmpty()
                    ? shell.open(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)))
                    : shell.run(command);
        });
    }
}
