package dev.statefulstack.internal.cli.script;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Runs user code with two guards: it cannot write to standard output, which is reserved for YAML, and it cannot exit the
 * JVM with code 0.
 *
 * <p>Both guards affect the whole JVM, so only one caller runs at a time. The lock is a JVM-wide object, because a static
 * lock would exist once per class loader. The Maven goals take it too, to print to the real standard output.
 */
public final class UserCode {
    @FunctionalInterface
    public interface Action<T, E extends Exception> {
        T run() throws E;
    }

    private UserCode() {}

    /**
     * Runs the action with {@code System.out} redirected, and {@code System.err} in UTF-8.
     *
     * @param ended printed to standard error if the JVM exits meanwhile; the exit code is then {@link ScriptRunner#WRONG}
     */
    public static <T, E extends Exception> T run(PrintStream out, String ended, Action<T, E> action) throws E {
        synchronized (Runtime.getRuntime()) {
            PrintStream before = System.out;
            PrintStream errBefore = System.err;
            // A shutdown hook is the only option without the Security Manager (JEP 411).
            Thread guard = new Thread() {
                @Override
                public void run() {
                    end(ended);
                }
            };
            Runtime.getRuntime().addShutdownHook(guard);
            System.setOut(out);
            System.setErr(new PrintStream(errBefore, false, StandardCharsets.UTF_8));
            try {
                return action.run();
            } finally {
                System.setOut(before);
                System.setErr(errBefore);
                Runtime.getRuntime().removeShutdownHook(guard);
            }
        }
    }

    private static void end(String message) {
        // Bypasses System.err, which may be a Maven stream that is no longer read.
        try (FileOutputStream err = new FileOutputStream(FileDescriptor.err)) {
            err.write((message + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // There is nowhere left to report this.
        } finally {
            Runtime.getRuntime().halt(ScriptRunner.WRONG);
        }
    }
}
