package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.rebalance.Rebalance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code rebalance}: moves the replicas of Kafka's partitions, or of RabbitMQ's queues. */
@Command(
        name = "rebalance",
        description = {
            "Spreads Kafka's partitions over the brokers, or adds RabbitMQ's missing replicas.",
            "apply does this when you scale. After an interruption, the same command continues."
        },
        mixinStandardHelpOptions = true,
        versionProvider = Commands.Version.class,
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:all replicas are in place",
            "1:it was refused, has failed or timed out",
            "2:the command line is wrong, or the cluster cannot be read",
            "3:it has paused for an approval"
        })
final class RebalanceCommand implements Callable<Integer> {
    @ParentCommand
    private @Nullable Commands main;

    @Mixin
    private final StackInput input = new StackInput();

    @Option(names = "--without", paramLabel = "POD", split = ",", description = "Moves all replicas off these members.")
    private final List<String> leaving = new ArrayList<>();

    @Option(
            names = "--factor",
            paramLabel = "TOPIC=N",
            description = "Changes this Kafka topic's replication factor, and moves nothing for balance alone.")
    private final Map<String, Integer> factors = new TreeMap<>();

    @Mixin
    private final SessionOptions flags = new SessionOptions();

    @Mixin
    private final ThrottleOption throttle = new ThrottleOption();

    @Override
    public Integer call() {
        Commands commands = Objects.requireNonNull(main);
        return Terminal.exitCode(commands, "rebalance", () -> {
            if (factors.values().stream().anyMatch(factor -> factor < 1)) {
                throw new UnusableInputException(
                        "--factor: a topic needs at least one replica\n  fix: write it as --factor orders=3");
            }
            ProcedureFlags options = flags.with(false, false, List.of(), List.of(), throttle.bytesPerSecond());
            StackInput.Named named = input.one(commands.err);
            flags.run(commands, named.cluster(), options, new Rebalance(named.running(), leaving, factors));
            return 0;
        });
    }
}
