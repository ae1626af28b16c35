package dev.statefulstack.internal.cli.command;

import java.time.Duration;
import picocli.CommandLine.Option;

/** How long a command for daily operations waits for a server's answer. */
final class PodTimeout {
    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait for the answers of each pod, such as 90s. Default: ${DEFAULT-VALUE}")
    private String timeout = "30s";

    Duration duration() {
        return SessionOptions.duration(timeout);
    }
}
