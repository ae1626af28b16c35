package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.runner.ClusterProcedure;
import dev.statefulstack.internal.ops.runner.EnvironmentProcedure;
import dev.statefulstack.internal.ops.runner.ProcedureRunner;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.text.values.GoDuration;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of every command that takes the lock of {@code apply}. */
class SessionOptions {
    @Option(
            names = {"-y", "--yes"},
            description = "Does not ask. It does not cover steps that delete data or end rollback.")
    private boolean yes;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description =
                    "For one command, and for a wait without progress, such as 90s or 6h. Default: ${DEFAULT-VALUE}")
    private String timeout = "15m";

    /** Returns the options of a command that has no flags for risks. */
    ProcedureFlags options() {
        return with(false, false, List.of(), List.of(), Console.DEFAULT_THROTTLE);
    }

    ProcedureFlags with(
            boolean deletesData, boolean endsRollback, List<String> done, List<String> acceptedRisks, long throttle) {
        return new ProcedureFlags(
                duration(timeout),
                deletesData,
                endsRollback,
                done,
                acceptedRisks,
                isRepair(),
                skipsHealthChecks(),
                ignoresGitOps(),
                throttle);
    }

    boolean isRepair() {
        return false;
    }

    boolean skipsHealthChecks() {
        return false;
    }

    boolean ignoresGitOps() {
        return false;
    }

    /** Parses the value of {@code --timeout}. */
    static Duration duration(String text) {
        Long nanoseconds = GoDuration.parse(text);
        Duration time = nanoseconds == null ? null : Duration.ofNanos(nanoseconds);
        if (time == null || time.toSeconds() < 1 || time.toHours() >= 100_000) {
            throw new UnusableInputException("--timeout: '" + text + "' is not a duration from 1s to 99999h"
                    + "\n  fix: write numbers with units, such as 90s, 15m or 1h30m");
        }
        return time;
    }

    /** Runs a procedure for the person at the terminal. */
    void run(Commands commands, Cluster cluster, ProcedureFlags options, ClusterProcedure procedure) {
        runner(commands, cluster, options).run(procedure);
    }

    ProcedureRunner runner(Commands commands, Cluster cluster, ProcedureFlags options) {
        Terminal user = new Terminal(commands, cluster.context(), yes);
        return new ProcedureRunner(cluster, Systems.operations(), options, user, commands.out);
    }

    /** Runs the procedures of several environments around one merge, after one question. */
    void runTogether(Commands commands, List<EnvironmentProcedure> environments) {
        List<String> names =
                environments.stream().map(EnvironmentProcedure::name).toList();
        ProcedureRunner.runTogether(environments, new Terminal(commands, String.join(", ", names), yes));
    }
}
