package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.ops.cluster.Waiter.Poll;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Gauge;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Sha256;
import dev.statefulstack.internal.text.values.Template;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs a program that may take hours in the background of its container. It starts the program unless an earlier run has, polls until it
 * exits, and removes its files. The state is in the pod, so neither a dropped connection nor a killed command stops or repeats the work.
 */
final class DetachedRun {
    private static final Pattern STATE =
            Pattern.compile("(?s)(.*)\\ndetached: (running|lost|unsupported|\\d{1,3})\\s*");
    private static final int LONGEST_STATUS = 160;

    private final Kube kube;
    private final Action action;
    private final ActionKind.Exec exec;
    private final OutputPatterns outcomes;
    private final Duration timeout;
    private boolean hasStarted;
    private Kube.@Nullable Result result;

    DetachedRun(Kube kube, Action action, ActionKind.Exec exec, OutputPatterns outcomes, Duration timeout) {
        this.kube = kube;
        this.action = action;
        this.exec = exec;
        this.outcomes = outcomes;
        this.timeout = timeout;
    }

    /** Returns the program's exit code, and the end of its output. */
    Kube.Result await(Waiter waiter, Gauge gauge) {
        Set<String> seen = new HashSet<>();
        Supplier<String> meter = () -> {
            String reading =
                    gauge.reading().apply(run(Kube.QUICK, gauge.program()).out());
            return seen.add(reading) ? outcomes.redaction().apply(reading) : "";
        };
        waiter.measuring(meter, () -> waiter.until(timeout, List.of(action.namespace()), this::poll));
        // If this fails, the result expires.
        script("forget", List.of());
        return Objects.requireNonNull(result);
    }

    private Poll poll() {
        Kube.Result answer = hasStarted ? script("poll", List.of()) : script("start", exec.program());
        Matcher state = STATE.matcher(answer.out());
        if (answer.isForbidden()) {
            throw outcomes.failure(action, answer.problem());
        }
        if (HealthCheck.isMissingTool(answer.err())
                || (state.matches() && state.group(2).equals("unsupported"))) {
            result = run(timeout, exec.program());
            return Poll.DONE;
        }
        if (!state.matches()) {
            throw new UnusableInputException(exec.pod() + " does not answer: " + answer.problem());
        }
        hasStarted = true;
        String output = state.group(1).strip();
        return switch (state.group(2)) {
            case "running" -> {
                String last = outcomes.redaction().apply(output.substring(output.lastIndexOf('\n') + 1));
                yield Poll.pending("running in the background of " + exec.pod()
                        + (last.isEmpty() ? "" : ": " + last.substring(0, Math.min(last.length(), LONGEST_STATUS))));
            }
            case "lost" ->
                throw outcomes.failure(action, "it has ended without a result, as after a restart of " + exec.pod());
            default -> {
                int code = Integer.parseInt(state.group(2));
                result = new Kube.Result(
                        code,
                        OutputPatterns.lastLines(output),
                        code != 0 && output.isEmpty() ? "it exited with code " + code : "");
                yield Poll.DONE;
            }
        };
    }

    private Kube.Result script(String mode, List<String> program) {
        String id = Sha256.hex(String.join("\n", exec.program()), 6);
        return run(
                Kube.QUICK,
                Lists.concat(
                        List.of("sh", "-c", Template.load("apply/detached.sh").fill(), "detached", mode, id), program));
    }

    private Kube.Result run(Duration limit, List<String> program) {
        return kube.run(
                limit,
                "",
                Kube.in(
                        action.namespace(),
                        new ActionKind.Exec(exec.pod(), exec.container(), program, List.of()).arguments()));
    }
}
