package dev.statefulstack.sweep;

import dev.statefulstack.internal.ops.cluster.Kube;
import java.time.Duration;
import java.util.List;

/** The kubectl of a simulated cluster, which does to each call what an {@link Interrupter} decides. */
record InterruptedKubectl(SimulatedCluster cluster, Interrupter interrupter) implements Kube {
    @Override
    public synchronized Result run(Duration timeout, String input, List<String> arguments) {
        Interrupter.Fate fate = interrupter.decide(arguments, input);
        return switch (fate) {
            case RUNS -> cluster.run(timeout, input, arguments);
            case RUNS_WITH_SLOW_PODS -> {
                cluster.servers.startsSlowly = true;
                yield cluster.run(timeout, input, arguments);
            }
            case RUNS_BEFORE_THE_KILL -> {
                cluster.run(timeout, input, arguments);
                throw new FaultyKubectl.Killed();
            }
            case IS_KILLED -> throw new FaultyKubectl.Killed();
            case IS_UNAUTHORIZED, IS_REJECTED -> SimulatedCluster.error(fate.error);
        };
    }
}
