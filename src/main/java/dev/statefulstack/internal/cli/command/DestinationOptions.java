package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.shell.Accounts;
import dev.statefulstack.internal.ops.shell.Destination;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The member that {@code shell} and {@code port-forward} connect to, and the user. */
final class DestinationOptions {
    @Option(
            names = "--pod",
            paramLabel = "POD",
            description = "The member to connect to. Default: the primary, or a ready member if the system has none")
    private @Nullable String pod;

    @Option(
            names = "--login",
            paramLabel = "NAME",
            description = "Connects as this login, like its application. Default: the administrator")
    private @Nullable String login;

    @Mixin
    private final PodTimeout timeout = new PodTimeout();

    @Nullable
    String login() {
        return login;
    }

    /** Returns null for the administrator. */
    @Nullable
    Account account(StackInput.Named named) {
        return login == null ? null : Accounts.read(named.cluster().kube(), named.stack(), login);
    }

    LiveStack.Member in(Cluster cluster, LiveStack stack) {
        return Destination.of(cluster.kube(), stack, pod, timeout.duration());
    }
}
