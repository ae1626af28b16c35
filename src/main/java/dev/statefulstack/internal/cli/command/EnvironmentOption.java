package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.cli.project.EnvironmentSelection;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The option {@code --environment}, for every command that has it. */
final class EnvironmentOption {
    @Option(
            names = "--environment",
            paramLabel = "NAME",
            description = "Selects this environment, or those that match a pattern such as 'staging-*'. Repeatable."
                    + " Default: all, but a command that changes a cluster needs it if there are several.")
    private final List<String> values = new ArrayList<>();

    EnvironmentSelection selection() {
        return new EnvironmentSelection(values);
    }
}
