package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Foreground;
import dev.statefulstack.internal.ops.daily.PortForward;
import dev.statefulstack.internal.ops.live.LiveStacks;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code port-forward}: connects this machine to a running stack. */
@Command(
        name = "port-forward",
        description = {
            "Forwards a local port to a running stack's primary, and prints a URL that verifies its certificate.",
            "Runs until you press Ctrl-C. Kafka and Cassandra need shell instead."
        },
        mixinStandardHelpOptions = true,
        versionProvider = Commands.Version.class,
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "1:the stack is stopped or has no primary, or kubectl cannot forward the port",
            "2:the command line is wrong, the stack cannot be read, or its clients need every member"
        })
final class PortForwardCommand implements Callable<Integer> {
    private static final int LAST_PORT = 65_535;

    @ParentCommand
    private @Nullable Commands main;

    @Mixin
    private final StackInput input = new StackInput();

    @Mixin
    private final DestinationOptions destination = new DestinationOptions();

    @Option(names = "--port", paramLabel = "PORT", description = "The local port. Default: a free one")
    private int port;

    @Override
    public Integer call() {
        Commands commands = Objects.requireNonNull(main);
        return Terminal.exitCode(commands, "port-forward", () -> {
            if (port < 0 || port > LAST_PORT) {
                throw new UnusableInputException("--port: " + port + " is not a port\n  fix: use 1 to " + LAST_PORT);
            }
            StackInput.Named named = input.one(commands.err);
            Cluster cluster = named.cluster();
            return new PortForward(
                            cluster,
                            Foreground.in(cluster.context()),
                            named.stack(),
                            destination.account(named),
                            commands.out)
                    .run(port, () -> destination.in(cluster, LiveStacks.again(cluster.kube(), named.stack())));
        });
    }
}
