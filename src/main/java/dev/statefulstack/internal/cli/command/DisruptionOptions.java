package dev.statefulstack.internal.cli.command;

import picocli.CommandLine.Option;

/** The options of every command that restarts members. */
class DisruptionOptions extends SessionOptions {

    @Option(
            names = "--repair",
            description = "Disrupts a system even if it is unhealthy, because this change is the repair.")
    private boolean repair;

    @Option(
            names = "--skip-health-checks",
            description =
                    "Assumes that ready pods are healthy, and runs no health check in them. For users without pods/exec.")
    private boolean skipHealthChecks;

    @Override
    boolean isRepair() {
        return repair;
    }

    @Override
    boolean skipsHealthChecks() {
        return skipHealthChecks;
    }
}
