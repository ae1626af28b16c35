package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.text.files.Subprocess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs the kubectl on the user's PATH.
 *
 * @param context empty for the current one
 */
record KubectlProcess(String context) implements Kube, Foreground {
    /**
     * A kuberc file changes the defaults of flags. With the recommended one, {@code delete} prompts, and exits with 0 without
     * deleting. Source: Kubernetes documentation, kubectl user preferences (kuberc).
     */
    private static final Map<String, String> ENVIRONMENT = Collections.singletonMap("KUBERC", "off");

    /** kubectl's log lines, which are mixed with its error messages. */
    private static final Pattern LOG = Pattern.compile("(?m)^[EWI][0-9]{4} .*\\R?");

    private List<String> command(List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("kubectl"));
        if (!context.isEmpty()) {
            command.addAll(List.of("--context", context));
        }
        command.addAll(arguments);
        return command;
    }

    @Override
    public int attach(List<String> arguments, boolean readsInput) {
        return inForeground(arguments, readsInput, null);
    }

    @Override
    public int follow(List<String> arguments, Consumer<String> lines) {
        return inForeground(arguments, false, lines);
    }

    @Override
    public int runLocally(List<String> program, Map<String, String> variables, boolean readsInput) throws IOException {
        try {
            return Subprocess.inForeground(program, variables, readsInput, null);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnusableInputException("interrupted while " + program.getFirst() + " ran");
        }
    }

    private int inForeground(List<String> arguments, boolean readsInput, @Nullable Consumer<String> lines) {
        try {
            return Subprocess.inForeground(command(arguments), ENVIRONMENT, readsInput, lines);
        } catch (IOException e) {
            throw new UnusableInputException("kubectl cannot be run: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnusableInputException("interrupted while kubectl ran");
        }
    }

    @Override
    public Result run(Duration timeout, String input, List<String> arguments) {
        Result result = runKeepingOutput(timeout, input, arguments);
        return result.isUnfinished() ? result.withStdout("") : result;
    }

    @Override
    public Result runKeepingOutput(Duration timeout, String input, List<String> arguments) {
        List<String> command = command(arguments);
        int seconds = Math.toIntExact(timeout.toSeconds());
        try {
            Subprocess run = Subprocess.run(command, ENVIRONMENT, seconds, input);
            return new Result(
                    run.exitCode(),
                    new String(run.out(), StandardCharsets.UTF_8),
                    LOG.matcher(run.err()).replaceAll("").strip());
        } catch (Subprocess.TimedOut e) {
            return Result.unfinished("kubectl timed out after " + Counts.of(seconds, "second"))
                    .withStdout(e.out());
        } catch (IOException e) {
            return Result.unfinished("kubectl cannot be run: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Result.unfinished("interrupted while kubectl ran");
        }
    }
}
