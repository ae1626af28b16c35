package dev.statefulstack.change;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.check.Counts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs one of the user's programs, such as git or kubectl. */
@Internal
public final class Program {
    /** The output and exit code of a run. */
    public static final class Answer {
        private final int exitCode;
        private final byte[] out;
        private final String err;

        private Answer(int exitCode, byte[] out, String err) {
            this.exitCode = exitCode;
            this.out = out;
            this.err = err;
        }

        public int exitCode() {
            return exitCode;
        }

        byte[] bytes() {
            return out;
        }

        public String text() {
            return new String(out, StandardCharsets.UTF_8);
        }

        public String err() {
            return err;
        }

        /** Removes the matching lines from the standard error. */
        Answer without(Pattern lines) {
            return new Answer(exitCode, out, lines.matcher(err).replaceAll("").strip());
        }
    }

    private Program() {}

    /**
     * Runs a command, and waits until it exits.
     *
     * @param seconds the timeout
     * @param input for its standard input
     * @throws UnusableInputException if it cannot be run, or times out
     */
    public static Answer run(List<String> command, int seconds, String input) {
        String name = command.get(0);
        Process process = null;
        try {
            process = new ProcessBuilder(command).start();
            Drain problem = new Drain(process.getErrorStream());
            Drain out = new Drain(process.getInputStream());
            write(input, process);
            if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
                throw new UnusableInputException(name + " timed out after " + Counts.of(seconds, "second"));
            }
            String err = new String(problem.bytes(), StandardCharsets.UTF_8);
            return new Answer(process.exitValue(), out.bytes(), err.strip());
        } catch (IOException e) {
            throw new UnusableInputException(name + " cannot be run: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnusableInputException("interrupted while " + name + " ran");
        } finally {
            if (process != null) {
                // It may be a script that runs the real one.
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        }
    }

    private static void write(String input, Process process) throws IOException {
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // It exited without reading its input, and its standard error says why.
            if (process.isAlive()) {
                throw e;
            }
        }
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
