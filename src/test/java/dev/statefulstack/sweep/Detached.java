package dev.statefulstack.sweep;

import dev.statefulstack.internal.ops.cluster.Kube;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/** The programs that run in the background of simulated pods. {@code DetachedRunTest} runs the real script. */
final class Detached {
    private static final Pattern CALL = Pattern.compile("(?s)\\n ?detached (start|poll|forget) (\\w+) ?(.*)");

    /** How long each program runs.  */
    Duration takes = Duration.ZERO;

    /** Each start, as {@code pod: program}. */
    final List<String> started = new ArrayList<>();

    /** The result is null until the end. */
    private record Run(Duration end, String program, Kube.Result result) {}

    private final Map<String, Run> runs = new HashMap<>();

    /** Passes other commands on to the server. */
    Kube.Result exec(ObjectNode pod, String command, Duration now, Function<String, Kube.Result> server) {
        Matcher call = CALL.matcher(command);
        if (!call.find()) {
            return server.apply(command);
        }
        String key = Store.text(pod, "/metadata/uid") + " " + call.group(2);
        if (call.group(1).equals("start") && !runs.containsKey(key)) {
            started.add(Store.name(pod) + ": " + call.group(3));
            runs.put(key, new Run(now.plus(takes), call.group(3), null));
        }
        runs.computeIfPresent(
                key,
                (same, run) -> run.result() == null && now.compareTo(run.end()) >= 0
                        ? new Run(run.end(), run.program(), server.apply(run.program()))
                        : run);
        Run run = call.group(1).equals("forget") ? runs.remove(key) : runs.get(key);
        if (run == null || run.result() == null) {
            return SimulatedCluster.ok("\ndetached: " + (run == null ? "lost" : "running") + "\n");
        }
        return SimulatedCluster.ok(
                run.result().output() + "\ndetached: " + run.result().exitCode() + "\n");
    }
}
