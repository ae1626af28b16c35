package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.sweep.SimulatedCluster;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** What a runner needs beside kubectl, with all that it prints and diagnoses. */
final class RunnerOutput {
    final List<String> diagnosed = new ArrayList<>();
    final Cluster cluster;
    final ProgressLog log;
    final Waiter waiter;
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    RunnerOutput(SimulatedCluster simulated) {
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        cluster = new Cluster(simulated, simulated, "", out);
        log = new ProgressLog(out, simulated);
        waiter = new Waiter(simulated, simulated, log, diagnosed::add);
    }

    String printed() {
        return printed.toString(StandardCharsets.UTF_8);
    }
}
