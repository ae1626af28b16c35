package dev.statefulstack.internal.text.files;

import dev.statefulstack.annotation.Internal;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A program that has exited, with its output. */
@SuppressWarnings("ArrayRecordComponent") // never compared
@Internal
public record Subprocess(int exitCode, byte[] out, String err) {
    /** The exit code after Ctrl-C. */
    private static final int INTERRUPTED = 130;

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
        ProcessBuilder builder = new ProcessBuilder(WindowsArguments.forThisJvm(command));
        builder.environment().putAll(variables);
        Process process = builder.start();
        try {
            Drain problem = new Drain(process.getErrorStream());
            Drain out = new Drain(process.getInputStream());
            write(input, process);
            if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
                throw new TimedOut(out.read.toString(StandardCharsets.UTF_8));
            }
            String err = new String(problem.bytes(), StandardCharsets.UTF_8);
            return new Subprocess(process.exitValue(), out.bytes(), err.strip());
        } finally {
            // It may be a script that runs the real one. Listing descendants reads all processes of the machine.
            if (process.isAlive()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
            }
            process.destroyForcibly();
        }
    }

    /**
     * Runs a command with the streams of this process until it exits, or until this process does.
     *
     * @param readsInput whether it gets the standard input
     * @param lines receives its standard output instead; null for none
     * @return its exit code
     */
    public static int inForeground(
            List<String> command, Map<String, String> variables, boolean readsInput, @Nullable Consumer<String> lines)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(WindowsArguments.forThisJvm(command))
                .redirectInput(readsInput ? ProcessBuilder.Redirect.INHERIT : ProcessBuilder.Redirect.PIPE)
                .redirectOutput(lines == null ? ProcessBuilder.Redirect.INHERIT : ProcessBuilder.Redirect.PIPE)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(variables);
        Process process = builder.start();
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

    /** Writes in the background, so that the timeout also ends a process that hangs before it has read its input. */
    private static void write(String input, Process process) {
        Thread writer = new Thread(
                () -> {
                    try (OutputStream in = process.getOutputStream()) {
                        in.write(input.getBytes(StandardCharsets.UTF_8));
                    } catch (IOException closed) {
                        // It has stopped reading, and its exit code and standard error say why.
                    }
                },
                "program-input");
        writer.setDaemon(true);
        writer.start();
    }

    /** Reads one stream in the background, because a process blocks when either of its pipes is full. */
    private static final class Drain extends Thread {
        private final InputStream stream;
        private final ByteArrayOutputStream read = new ByteArrayOutputStream();
        private @Nullable IOException failure;

        Drain(InputStream stream) {
            super("program-output");
            this.stream = stream;
            setDaemon(true);
            start();
        }

        @Override
        public void run() {
            try (stream) {
                stream.transferTo(read);
            } catch (IOException e) {
                failure = e;
            }
        }

        byte[] bytes() throws IOException, InterruptedException {
            join();
            if (failure != null) {
                throw failure;
            }
            return read.toByteArray();
        }
    }
}
