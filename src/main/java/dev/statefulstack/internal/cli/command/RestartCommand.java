package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.rollout.RollingRestart;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code restart}: every member gets a new pod. */
@Command(
        name = "restart",
        description = {
            "Restarts a stack's members one at a time, the primary last.",
            "Checks the stack's health before each. Changes nothing that Argo CD or Flux manage."
        },
        exitCodeList = {
            "0:all members have restarted, and the stack is healthy",
            "1:the restart was refused, has failed or timed out",
            "2:the command line is wrong, or the cluster cannot be read",
            "3:it has paused for an approval"
        })
final class RestartCommand extends CommandBase {
    @Mixin
    private final StackInput input = new StackInput();

    @Mixin
    private final DisruptionOptions flags = new DisruptionOptions();

    @Override
    public Integer call() {
        return Terminal.exitCode(main, "restart", () -> {
            ProcedureFlags options = flags.options();
            StackInput.Named named = input.one(main.err);
            flags.run(main, named.cluster(), options, new RollingRestart(named.running()));
            return 0;
        });
    }
}
