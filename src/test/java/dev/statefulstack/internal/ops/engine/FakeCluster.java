package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.Timer;
import dev.statefulstack.internal.ops.cluster.Waiter;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A kubectl with scripted answers, and a clock that moves only when somebody sleeps. */
public final class FakeCluster implements Kube, Timer {
    public final List<String> calls = new ArrayList<>();
    public final List<String> inputs = new ArrayList<>();
    public final List<String> diagnosed = new ArrayList<>();

    private final Map<String, Deque<Result>> answers = new LinkedHashMap<>();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private Duration now = Duration.ZERO;

    public final ProgressLog log = new ProgressLog(new PrintStream(printed, true, StandardCharsets.UTF_8), this);
    public final Waiter waiter = new Waiter(this, this, log, diagnosed::add);

    public static Result ok(String out) {
        return new Result(0, out, "");
    }

    public static Result error(String err) {
        return new Result(1, "", err);
    }

    /** Calls that contain the words get these results in turn, and then the last one again. Other calls succeed. */
    public FakeCluster answers(String words, Result... results) {
        answers.put(words, new ArrayDeque<>(List.of(results)));
        return this;
    }

    public Cluster cluster() {
        return new Cluster(this, this, "", new PrintStream(printed, true, StandardCharsets.UTF_8));
    }

    public String printed() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    @Override
    public synchronized Result run(Duration timeout, String input, List<String> arguments) {
        String call = String.join(" ", arguments);
        calls.add(call);
        inputs.add(input);
        return answers.entrySet().stream()
                .filter(answer -> call.contains(answer.getKey()))
                .findFirst()
                .map(Map.Entry::getValue)
                .map(results -> results.size() > 1 ? results.remove() : results.element())
                .orElse(ok(""));
    }

    @Override
    public Duration now() {
        return now;
    }

    @Override
    public void sleep(Duration duration) {
        now = now.plus(duration);
    }
}
