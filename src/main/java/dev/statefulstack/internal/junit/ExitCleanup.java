package dev.statefulstack.internal.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Removes a project's containers and its directory when the JVM exits. It uses only the JDK, because Quarkus has closed its class loader
 * by then.
 */
final class ExitCleanup {
    /** The two timeouts together stay below the 30 s after which Surefire kills its JVM. */
    private static final Duration SPRING_TIMEOUT = Duration.ofSeconds(8);

    private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(20);

    private final Path directory;
    private List<String> removal = List.of();

    ExitCleanup(Path directory) {
        this.directory = directory;
        Runtime.getRuntime().addShutdownHook(new Thread(this::atExit, "statefulstack-local-servers"));
    }

    /** Sets the command that removes the containers. */
    synchronized void setRemoval(List<String> command) {
        removal = command;
    }

    /** Keeps the command after a failure, to try again at the exit. */
    synchronized void removeContainers() {
        if (removal.isEmpty()) {
            return;
        }
        try {
            Process process = new ProcessBuilder(removal)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            // A slow one continues after this JVM has exited.
            if (process.waitFor(REMOVAL_TIMEOUT) && process.exitValue() == 0) {
                removal = List.of();
            }
        } catch (IOException _) {
            // The exit reports it.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void atExit() {
        awaitSpring();
        synchronized (this) {
            removeContainers();
            // Loggers have shut down by now.
            if (!removal.isEmpty()) {
                System.err.println("the local servers may still run\n  fix: run " + String.join(" ", removal)
                        + ", and delete " + directory);
                return;
            }
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            if (Files.exists(directory)) {
                System.err.println("the local servers' files remain: " + e + "\n  fix: delete " + directory);
            }
        }
    }

    /** Spring closes its test contexts in a shutdown hook too. Without their servers, clients would wait for their timeouts. */
    private static void awaitSpring() {
        try {
            // The JVM starts the hooks one after another.
            Thread.sleep(100);
            for (Thread thread : Thread.getAllStackTraces().keySet()) {
                if (thread.getName().equals("SpringApplicationShutdownHook")) {
                    thread.join(SPRING_TIMEOUT);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
