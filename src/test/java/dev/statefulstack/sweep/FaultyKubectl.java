package dev.statefulstack.sweep;

import dev.statefulstack.internal.ops.cluster.Kube;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Records the calls of one run, and injects a fault into one of them. */
final class FaultyKubectl implements Kube {
    /**
     * One call of a run. Health checks run in parallel, so its number among all calls would not identify it.
     *
     * @param text without the parts that differ between runs
     * @param number among the calls with that text
     * @param site the method of ours that makes it
     */
    record Call(String text, int number, String site, boolean onlyReads, boolean seesRunningJob) {}

    /** @param lasts whether the fault also hits all later calls from the same site, as a broken setup would */
    record Injection(Call call, Fault fault, boolean lasts) {
        @Override
        public String toString() {
            return fault + (lasts ? " from " : " at ") + "call " + call.number() + " of: " + call.text();
        }
    }

    private static final Pattern VARYING =
            Pattern.compile("(?s)-p \\[.*|[0-9-]{10}T[0-9:.]+Z|(?<=-backup-|-test-)" + Witness.JOB_TIME + "\\b");

    final List<Call> calls = new ArrayList<>();

    private final SimulatedCluster cluster;
    private final Injection injection;
    private final Map<String, Integer> counts = new HashMap<>();
    private boolean hasHit;
    private boolean isKilled;

    /** @param injection null for none */
    FaultyKubectl(SimulatedCluster cluster, Injection injection) {
        this.cluster = cluster;
        this.injection = injection;
    }

    boolean hasHit() {
        return hasHit;
    }

    boolean isKilled() {
        return isKilled;
    }

    @Override
    public synchronized Result run(Duration timeout, String input, List<String> arguments) {
        if (isKilled) {
            throw new Killed();
        }
        String text = VARYING.matcher(String.join(" ", arguments)).replaceAll("");
        Arguments parsed = new Arguments(arguments);
        Call call = new Call(
                text,
                counts.merge(text, 1, Integer::sum),
                site(),
                parsed.onlyReads() || parsed.command.startsWith("health ") || parsed.command.equals(Leaders.QUESTION),
                cluster.store.all("job").stream().anyMatch(Controllers::isRunning));
        calls.add(call);
        if (!hits(call)) {
            return cluster.run(timeout, input, arguments);
        }
        hasHit = true;
        return switch (injection.fault()) {
            case FAILS -> SimulatedCluster.error("Unable to connect to the server: connection refused");
            case DIES_WITHOUT_OUTPUT -> new Result(137, "", "");
            case HANGS -> {
                cluster.sleep(timeout);
                yield Result.unfinished("kubectl timed out");
            }
            case TAKES_EFFECT_BUT_FAILS -> {
                cluster.run(timeout, input, arguments);
                yield SimulatedCluster.error("error: unexpected EOF");
            }
            case SUCCEEDS_WITHOUT_EFFECT -> SimulatedCluster.ok("");
            case JOBS_VANISH -> {
                cluster.store.all("job").stream()
                        .filter(Controllers::isRunning)
                        .forEach(job -> cluster.store.objects.remove(Store.key(job)));
                yield cluster.run(timeout, input, arguments);
            }
            case COMMAND_IS_KILLED, MEMBER_GOES_DOWN, MEMBER_IS_CUT_OFF -> {
                if (injection.fault() == Fault.COMMAND_IS_KILLED) {
                    cluster.run(timeout, input, arguments);
                }
                isKilled = true;
                throw new Killed();
            }
        };
    }

    private boolean hits(Call call) {
        if (injection == null) {
            return false;
        }
        return hasHit
                ? injection.lasts()
                        && call.site().equals(injection.call().site())
                        && injection.fault().matters(call)
                : call.text().equals(injection.call().text())
                        && call.number() == injection.call().number();
    }

    private static String site() {
        return StackWalker.getInstance()
                .walk(frames -> frames.filter(frame -> !frame.getClassName().matches(".*\\.(Kube|FaultyKubectl)"))
                        .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                        .findFirst()
                        .orElseThrow());
    }

    /** Ends a run. No handler of the command can reach the cluster afterwards. */
    static final class Killed extends Error {}
}
