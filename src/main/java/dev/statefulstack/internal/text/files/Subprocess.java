package dev.statefulstack.internal.text.files;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.zeroturnaround.exec.MessageLoggers;
import org.zeroturnaround.exec.ProcessExecutor;
import org.zeroturnaround.exec.StartedProcess;

/** A program that has exited, with its output. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Subprocess(int exitCode, byte[] out, String err) {
    /** The exit code after Ctrl-C. */
    private static final int INTERRUPTED = 130;

    private static final String QUOTING = "jdk.lang.Process.allowAmbiguousCommands";
    private static final String VERBOSITY = "slf4j.internal.verbosity";

    /** The program did not exit in time. */
    public static final class TimedOut extends TimeoutException {
        private static final long serialVersionUID = 1;

        private final String out;

        private TimedOut(String out) {
            this.out = out;
        }

        /** Returns what it had printed on standard output. */
        public String out() {
            return out;
        }
    }

    /**
     * Runs a command, and waits until it exits.
     *
     * @param seconds the timeout
     * @param input for its standard input
     * @throws IOException if it cannot be run
     */
    public static Subprocess run(List<String> command, int seconds, String input)
            throws IOException, InterruptedException, TimedOut {
        return run(command, Collections.emptyMap(), seconds, input);
    }

    /** Runs a command with more environment variables. */
    public static Subprocess run(List<String> command, Map<String, String> variables, int seconds, String input)
            throws IOException, InterruptedException, TimedOut {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        StartedProcess started;
        try {
            started = start(() -> new ProcessExecutor(command)
                    .environment(variables)
                    .redirectInput(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)))
                    .redirectOutput(out)
                    .redirectError(err)
                    // It would log the arguments and variables, which may be secret.
                    .setMessageLogger(MessageLoggers.NOP)
                    .start());
        } catch (IOException e) {
            // Its message has them too, instead of the reason.
            throw e.getCause() instanceof IOException reason ? reason : e;
        }
        // Not zt-exec's timeouts: one kills in a thread that the JVM does not wait for, and one keeps the JVM from
        // exiting.
        Process process = started.getProcess();
        try {
            if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
                throw new TimedOut(out.toString(StandardCharsets.UTF_8));
            }
            awaitOutput(started.getFuture());
            return new Subprocess(
                    process.exitValue(),
                    out.toByteArray(),
                    err.toString(StandardCharsets.UTF_8).strip());
        } finally {
            // It may be a script that runs the real one. Listing descendants reads all processes of the machine.
            if (process.isAlive()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
            }
            process.destroyForcibly();
        }
    }

    /**
     * Runs a command with the streams of this process until it exits, or until this process does. zt-exec cannot pass on a
     * terminal.
     *
     * @param readsInput whether it gets the standard input
     * @param lines receives its standard output instead; null for none
     * @return its exit code
     */
    public static int inForeground(
            List<String> command, Map<String, String> variables, boolean readsInput, @Nullable Consumer<String> lines)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(readsInput ? ProcessBuilder.Redirect.INHERIT : ProcessBuilder.Redirect.PIPE)
                .redirectOutput(lines == null ? ProcessBuilder.Redirect.INHERIT : ProcessBuilder.Redirect.PIPE)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(variables);
        Process process = start(builder::start);
        // Not by force, so that it can restore the terminal.
        Runnable end = () -> {
            process.descendants().forEach(ProcessHandle::destroy);
            process.toHandle().destroy();
        };
        Thread hook = new Thread(end, "program-end");
        try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
            Runtime.getRuntime().addShutdownHook(hook);
            process.getOutputStream().close();
            if (lines != null) {
                out.lines().forEach(lines);
            }
            int exitCode = process.waitFor();
            Runtime.getRuntime().removeShutdownHook(hook);
            return exitCode;
        } catch (IllegalStateException exiting) {
            if (!"Shutdown in progress".equals(exiting.getMessage())) {
                throw exiting;
            }
            return INTERRUPTED;
        } finally {
            end.run();
        }
    }

    /**
     * Waits up to two seconds for the rest of an exited program's output. Its child, such as the browser of a credential plugin,
     * may keep the pipes open. It waits in slices, so that a pause of this JVM cuts off no output.
     */
    private static void awaitOutput(Future<?> output) throws InterruptedException {
        for (int i = 0; i < 20 && !output.isDone(); i++) {
            try {
                output.get(100, TimeUnit.MILLISECONDS);
            } catch (TimeoutException | ExecutionException e) {
                // It fails only when it closes a pipe, after it has read everything.
            }
        }
    }

    @FunctionalInterface
    private interface Start<T> {
        T run() throws IOException;
    }

    /** Starts a program with two system properties, and restores them, because the JVM may be Maven's or the user's. */
    private static synchronized <T> T start(Start<T> start) throws IOException {
        // Otherwise the JDK escapes no quote in an argument on Windows, so JSON and scripts fall apart.
        String quoting = System.setProperty(QUOTING, "false");
        // Otherwise SLF4J, which zt-exec loads, warns that it has no backend.
        String verbosity = System.setProperty(VERBOSITY, "ERROR");
        try {
            return start.run();
        } finally {
            restore(QUOTING, quoting);
            restore(VERBOSITY, verbosity);
        }
    }

    private static void restore(String property, @Nullable String value) {
        if (value == null) {
            System.clearProperty(property);
        } else {
            System.setProperty(property, value);
        }
    }
}
