package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.rebalance.Rebalance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rebalance}: moves the replicas of Kafka's partitions, or of RabbitMQ's queues. */
@Command(
        name = "rebalance",
        description = {
            "Spreads Kafka's partitions over the brokers, or adds RabbitMQ's missing replicas.",
            "apply does this when you scale. After an interruption, the same command continues."
        },
        exitCodeList = {
            "0:all replicas are in place",
            "1:it was refused, has failed or timed out",
            "2:the command line is wrong, or the cluster cannot be read",
            "3:it has paused for an approval"
        })
final class RebalanceCommand extends CommandBase {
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
        return Terminal.exitCode(main, "rebalance", () -> {
            if (factors.values().stream().anyMatch(factor -> factor < 1)) {
                throw new UnusableInputException(
                        "--factor: a topic needs at least one replica\n  fix: write it as --factor orders=3");
            }
            ProcedureFlags options = flags.with(false, false, List.of(), List.of(), throttle.bytesPerSecond());
            StackInput.Named named = input.one(main.err);
            flags.run(main, named.cluster(), options, new Rebalance(named.running(), leaving, factors));
            return 0;
        });
    }
}
