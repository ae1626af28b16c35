package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.ops.status.Status;
import dev.statefulstack.internal.systems.catalog.Systems;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code status}: whether running stacks are well. */
@Command(
        name = "status",
        description = {
            "Shows each running stack's health, primary, lag, disks, backups and certificates. With NAME, also its members.",
            "Runs read-only commands in the pods with your kubectl, and changes nothing. From Secrets, it reads only certificates."
        },
        mixinStandardHelpOptions = true,
        versionProvider = Commands.Version.class,
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:every stack is healthy or stopped",
            "1:a stack has a problem, or a value is unknown",
            "2:the command line is wrong, or no stack can be read"
        })
final class StatusCommand implements Callable<Integer> {
    enum Format {
        TEXT,
        JSON
    }

    @ParentCommand
    private @Nullable Commands main;

    @Mixin
    private final StackInput input = new StackInput();

    @Mixin
    private final PodTimeout timeout = new PodTimeout();

    @Option(names = "--format", paramLabel = "FORMAT", description = "text or json. Default: text")
    private Format format = Format.TEXT;

    @Override
    public Integer call() {
        Commands commands = Objects.requireNonNull(main);
        return Terminal.exitCode(commands, "status", () -> {
            Duration limit = timeout.duration();
            StackInput.Found found = input.allWithoutPods(commands.err);
            Status status = Status.read(
                            found.cluster().kube(),
                            found.stacks(),
                            found.absent(),
                            new Status.Knowledge(Systems.operations(), Systems.changes()),
                            limit,
                            Instant.now())
                    .comparedWith(found.declared());
            if (input.hasName()) {
                status = status.withConsumers(found.cluster().kube(), limit);
            }
            String context = found.cluster().context();
            if (format == Format.JSON) {
                commands.data.print(status.json(context));
            } else {
                commands.out.print(status.text(input.hasName(), context));
            }
            return status.isWell() ? 0 : 1;
        });
    }
}
