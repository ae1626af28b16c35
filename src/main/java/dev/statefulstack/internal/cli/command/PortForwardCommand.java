package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Foreground;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.ops.shell.Destination;
import dev.statefulstack.internal.ops.shell.EnvFile;
import dev.statefulstack.internal.ops.shell.PortForward;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code port-forward}: connects this machine to a running stack. */
@Command(
        name = "port-forward",
        description = {
            "Forwards a local port to a running stack's primary, and prints a URL that verifies its certificate.",
            "Runs until you press Ctrl-C. Cassandra, and a Kafka with several brokers, need shell instead."
        },
        exitCodeList = {
            "1:the stack is stopped or has no primary, or kubectl cannot forward the port",
            "2:the command line is wrong, the stack cannot be read, or its clients need every member"
        })
final class PortForwardCommand extends CommandBase {
    private static final int LAST_PORT = 65_535;

    @Mixin
    private final StackInput input = new StackInput();

    @Mixin
    private final DestinationOptions destination = new DestinationOptions();

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The local port. Default: a free one; for Kafka, the one that its broker advertises")
    private int port;

    @Option(
            names = "--env-file",
            paramLabel = "FILE",
            description = "With --login, writes the application's variables for the local port to this private file.")
    private @Nullable Path envFile;

    @Option(
            names = "--application",
            paramLabel = "[NAMESPACE/]NAME",
            description = "Whose variables --env-file has. Default: the login's name, in the stack's namespace")
    private @Nullable String application;

    @Override
    public Integer call() {
        return Terminal.exitCode(main, "port-forward", () -> {
            if (port < 0 || port > LAST_PORT) {
                throw new UnusableInputException("--port: " + port + " is not a port\n  fix: use 1 to " + LAST_PORT);
            }
            Path file = envFile;
            String login = destination.login();
            if (file != null && login == null) {
                throw new UnusableInputException("--env-file: only a login has variables\n  fix: add --login NAME");
            }
            if (file == null && application != null) {
                throw new UnusableInputException(
                        "--application: it selects the variables of a file\n  fix: add --env-file FILE");
            }
            StackInput.Named named = input.one(main.err);
            Cluster cluster = named.cluster();
            // Without logins, the name only selects the application.
            Account account = Destination.admitsEveryone(named.stack()) ? null : destination.account(named);
            PortForward forward =
                    new PortForward(cluster, Foreground.in(cluster.context()), named.stack(), account, main.out);
            Supplier<LiveStack.Member> member =
                    () -> destination.in(cluster, LiveStacks.again(cluster.kube(), named.stack()));
            return file == null || login == null
                    ? forward.run(port, member)
                    : forward.run(
                            port,
                            member,
                            new EnvFile(
                                    file,
                                    cluster.kube(),
                                    named.stack(),
                                    account,
                                    Objects.requireNonNullElse(application, login)));
        });
    }
}
