package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.ops.status.Status;
import dev.statefulstack.internal.systems.catalog.Systems;
import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code status}: whether running stacks are well. */
@Command(
        name = "status",
        description = {
            "Shows each running stack's health, primary, lag, disks, backups and certificates. With NAME, also its members.",
            "Runs read-only commands in the pods with your kubectl, and changes nothing. From Secrets, it reads only certificates."
        },
        exitCodeList = {
            "0:every stack is healthy or stopped",
            "1:a stack has a problem, or a value is unknown",
            "2:the command line is wrong, or no stack can be read"
        })
final class StatusCommand extends CommandBase {
    enum Format {
        TEXT,
        JSON
    }

    @Mixin
    private final StackInput input = new StackInput();

    @Mixin
    private final PodTimeout timeout = new PodTimeout();

    @Option(names = "--format", paramLabel = "FORMAT", description = "text or json. Default: text")
    private Format format = Format.TEXT;

    @Override
    public Integer call() {
        return Terminal.exitCode(main, "status", () -> {
            Duration limit = timeout.duration();
            StackInput.Found found = input.allWithoutPods(main.err);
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
                main.data.print(status.json(context));
            } else {
                main.out.print(status.text(input.hasName(), context));
            }
            return status.isWell() ? 0 : 1;
        });
    }
}
