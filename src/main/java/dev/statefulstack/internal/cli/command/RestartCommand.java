package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.rollout.RollingRestart;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

/** {@code restart}: every member gets a new pod. */
@Command(
        name = "restart",
        description = {
            "Restarts a stack's members one at a time, the primary last.",
            "Checks the stack's health before each. Changes nothing that Argo CD or Flux manage."
        },
        mixinStandardHelpOptions = true,
        versionProvider = Commands.Version.class,
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:all members have restarted, and the stack is healthy",
            "1:the restart was refused, has failed or timed out",
            "2:the command line is wrong, or the cluster cannot be read",
            "3:it has paused for an approval"
        })
final class RestartCommand implements Callable<Integer> {
    @ParentCommand
    private @Nullable Commands main;

    @Mixin
    private final StackInput input = new StackInput();

    @Mixin
    private final DisruptionOptions flags = new DisruptionOptions();

    @Override
    public Integer call() {
        Commands commands = Objects.requireNonNull(main);
        return Terminal.exitCode(commands, "restart", () -> {
            ProcedureFlags options = flags.options();
            StackInput.Named named = input.one(commands.err);
            flags.run(commands, named.cluster(), options, new RollingRestart(named.running()));
            return 0;
        });
    }
}
