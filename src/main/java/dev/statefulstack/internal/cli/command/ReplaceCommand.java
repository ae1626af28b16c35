package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.replace.Replace;
import dev.statefulstack.internal.plan.action.Console;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code replace}: one member gets new volumes. */
@Command(
        name = "replace",
        description = {
            "Rebuilds one member on a new volume, from the other members.",
            "NAME is its pod. The other members must be healthy, whatever the flags.",
            "After an interruption, the same command continues."
        },
        exitCodeList = {
            "0:the member has caught up",
            "1:it was refused, has failed or timed out",
            "2:the command line is wrong, or the cluster cannot be read",
            "3:it has paused for an approval or a flag"
        })
final class ReplaceCommand extends CommandBase {
    @Mixin
    private final StackInput input = new StackInput();

    @Option(names = "--delete-data", description = "Confirms that the member's old volumes go. Required.")
    private boolean deleteData;

    @Option(
            names = "--accept-risk",
            paramLabel = "data-lost",
            description = "Continues although a member that is down has the only copy of some data.")
    private final List<String> acceptedRisks = new ArrayList<>();

    @Option(
            names = "--finish",
            description = "Only ends an interrupted replacement of this member, and begins no new one.")
    private boolean finish;

    @Mixin
    private final DisruptionOptions flags = new DisruptionOptions();

    @Override
    public Integer call() {
        return Terminal.exitCode(main, "replace", () -> {
            ProcedureFlags options = flags.with(deleteData, false, List.of(), acceptedRisks, Console.DEFAULT_THROTTLE);
            StackInput.Named named = input.ofPod(main.err);
            flags.run(main, named.cluster(), options, new Replace(named.running(), input.name(), finish));
            return 0;
        });
    }
}
