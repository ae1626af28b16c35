package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.health.Promotion;
import dev.statefulstack.internal.ops.switchover.Switchover;
import dev.statefulstack.internal.plan.action.Console;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code switchover}: another member becomes the primary. */
@Command(
        name = "switchover",
        description = {
            "Moves the primary of PostgreSQL or Valkey, or the leader of etcd, to another member.",
            "Checks the stack's health first. Changes nothing that Argo CD or Flux manage."
        },
        exitCodeList = {
            "0:the member leads, and the stack is healthy; with --accept-risk, a primary is available",
            "1:the switchover was refused, has failed or timed out",
            "2:the command line is wrong, the system has no switchover, or the cluster cannot be read",
            "3:it has paused for an approval"
        })
final class SwitchoverCommand extends CommandBase {
    @Mixin
    private final StackInput input = new StackInput();

    @Option(
            names = "--to",
            paramLabel = "POD",
            description = "The member that takes over. Not for Valkey. Default: the one with the least lag")
    private String to = "";

    @Option(
            names = "--accept-risk",
            paramLabel = Promotion.RISK,
            description =
                    "Promotes a replica of Valkey or Redis while the primary is unavailable. The writes that it lacks are lost.")
    private final List<String> acceptedRisks = new ArrayList<>();

    @Mixin
    private final DisruptionOptions flags = new DisruptionOptions();

    @Override
    public Integer call() {
        return Terminal.exitCode(main, "switchover", () -> {
            ProcedureFlags options = flags.with(false, false, List.of(), acceptedRisks, Console.DEFAULT_THROTTLE);
            StackInput.Named named = input.one(main.err);
            flags.run(main, named.cluster(), options, new Switchover(named.running(), to));
            return 0;
        });
    }
}
