package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Waiter.Poll;
import dev.statefulstack.internal.plan.action.Action;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Reads the result of an action's command by the action's patterns.
 *
 * @param redaction hides secrets in what kubectl and the servers print
 */
record OutputPatterns(UnaryOperator<String> redaction) {
    static final Poll ALREADY_DONE = new Poll(true, "already done");

    private static final int MOST_LINES = 20;

    Poll outcome(Action action, Kube.Result result) {
        String output = result.output();
        if (matches(action.donePattern(), output)) {
            return ALREADY_DONE;
        }
        if (matches(action.failedPattern(), output)) {
            throw failure(action, result);
        }
        if (matches(action.pendingPattern(), output)) {
            List<String> lines = output.lines()
                    .filter(line -> matches(action.pendingPattern(), line))
                    .toList();
            String first = lines.isEmpty()
                    ? "not yet"
                    : redaction.apply(lines.getFirst().strip());
            return Poll.pending(first + (lines.size() > 1 ? " (and " + (lines.size() - 1) + " more)" : ""));
        }
        if (!result.isSuccess()) {
            throw failure(action, result);
        }
        return Poll.DONE;
    }

    static boolean matches(String regex, String output) {
        return !regex.isEmpty() && Pattern.compile(regex).matcher(output).find();
    }

    StoppedException failure(Action action, Kube.Result result) {
        return failure(action, result.output().isEmpty() ? result.problem() : result.output());
    }

    StoppedException failure(Action action, String why) {
        return StoppedException.failedIn(List.of(action.namespace()), "the command failed:" + quoted(why));
    }

    /** The first lines, indented. Stack traces are left out. */
    String quoted(String output) {
        StringBuilder text = new StringBuilder();
        redaction
                .apply(output)
                .lines()
                .filter(line -> !line.startsWith("\tat "))
                .limit(MOST_LINES)
                .forEach(line -> text.append("\n    ").append(line));
        return text.toString();
    }

    /** Returns as much of the end of a log as {@link #quoted} shows. */
    static String lastLines(String log) {
        List<String> lines =
                log.lines().filter(line -> !line.startsWith("\tat ")).toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - MOST_LINES), lines.size()));
    }
}
