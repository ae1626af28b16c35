package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.model.action.Console;
import dev.statefulstack.internal.ops.engine.Options;
import dev.statefulstack.plan.Quantities;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option of the commands that copy partitions. */
final class ThrottleOption {
    @Option(
            names = "--throttle",
            paramLabel = "BYTES",
            description = "How fast a Kafka broker copies partitions, per second. Default: "
                    + (Console.DEFAULT_THROTTLE >> 20) + "Mi in a reassignment, and no limit on a new volume.")
    private @Nullable String rate;

    long bytesPerSecond() {
        if (rate == null) {
            return Options.NO_THROTTLE;
        }
        Long bytes = Quantities.parseBytes(rate);
        if (bytes == null || bytes < 1024) {
            throw new UnusableInputException("--throttle: '" + rate
                    + "' is not a size of at least 1Ki\n  fix: write the bytes per second with a unit, such as 100Mi");
        }
        return bytes;
    }
}
