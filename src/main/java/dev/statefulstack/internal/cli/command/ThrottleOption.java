package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.text.values.Quantities;
import picocli.CommandLine.Option;

/** The option of the commands that reassign partitions. */
final class ThrottleOption {
    @Option(
            names = "--throttle",
            paramLabel = "BYTES",
            description = "How fast a Kafka broker copies reassigned partitions, per second. Default: ${DEFAULT-VALUE}")
    private String rate = (Console.DEFAULT_THROTTLE >> 20) + "Mi";

    long bytesPerSecond() {
        Long bytes = Quantities.parseBytes(rate);
        if (bytes == null || bytes < 1024) {
            throw new UnusableInputException("--throttle: '" + rate
                    + "' is not a size of at least 1Ki\n  fix: write the bytes per second with a unit, such as 100Mi");
        }
        return bytes;
    }
}
