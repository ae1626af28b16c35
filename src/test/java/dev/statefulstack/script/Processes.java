package dev.statefulstack.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs programs as a shell would, with the Java that runs the tests. */
public final class Processes {
    public static final String CLASS_PATH = System.getProperty("java.class.path");

    /** A JVM that lives for seconds gains nothing from its second compiler, which takes the other core. */
    private static final List<String> QUICK = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    /** For a shell, up to the name of the class. */
    public static final String JAVA =
            "java " + String.join(" ", QUICK) + " -XX:-UsePerfData -Xms32m -cp '" + CLASS_PATH + "' ";

    /** A line that gives a shell the command {@code statefulstack}. */
    public static final String COMMAND = "statefulstack() { " + JAVA + "dev.statefulstack.Main \"$@\"; }\n";

    /** Only ends a hang. Beside the real nodes, which take the CPU first, a build of one minute takes more than five. */
    private static final Duration LIMIT = Duration.ofMinutes(25);

    /** The texts are decoded strictly, so texts that are equal were equal bytes. */
    public record Result(int exitCode, String out, String err) {}

    private Processes() {}

    /** A tool of the JDK, such as {@code java}. */
    public static String tool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    private static List<String> quick(List<String> command) {
        List<String> quick = new ArrayList<>(command);
        if (command.getFirst().equals(tool("java"))) {
            quick.addAll(1, QUICK);
        } else if (command.getFirst().equals(tool("jshell"))) {
            quick.addAll(1, QUICK.stream().map("-J"::concat).toList());
        }
        return quick;
    }

    public static Result run(Path folder, Map<String, String> environment, List<String> command)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(quick(command)).directory(folder.toFile());
        // Java announces these on standard error; the others are the outer Maven's.
        builder.environment()
                .keySet()
                .removeIf(name -> name.equals("JAVA_TOOL_OPTIONS")
                        || name.equals("JDK_JAVA_OPTIONS")
                        || name.startsWith("MAVEN_")
                        || name.startsWith("LC_"));
        builder.environment().putAll(environment);
        return run(builder, LIMIT);
    }

    /** Runs a program without input. */
    public static Result run(ProcessBuilder builder) {
        try {
            return run(builder, LIMIT);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Runs a program without input, with its standard error in {@link Result#out}. */
    public static Result merged(ProcessBuilder builder) {
        return run(builder.redirectErrorStream(true));
    }

    /** Returns the standard output and error of a program that must succeed. */
    public static String output(ProcessBuilder builder) {
        Result result = merged(builder);
        assertThat(result.exitCode()).as(result.out()).isZero();
        return result.out();
    }

    /** Fails after the limit, and ends the process and those that it has started. */
    public static Result run(ProcessBuilder builder, Duration limit) throws IOException, InterruptedException {
        Path out = Files.createTempFile("out", null);
        Path err = Files.createTempFile("err", null);
        try {
            Process process = builder.redirectOutput(out.toFile())
                    .redirectError(err.toFile())
                    .start();
            process.getOutputStream().close();
            if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                List<ProcessHandle> started = process.descendants().toList();
                process.destroyForcibly();
                started.forEach(ProcessHandle::destroyForcibly);
                throw new AssertionError("not done after %d s: %s\n%s%s"
                        .formatted(limit.toSeconds(), builder.command(), Files.readString(out), Files.readString(err)));
            }
            return new Result(process.exitValue(), Files.readString(out), Files.readString(err));
        } finally {
            Files.delete(out);
            Files.delete(err);
        }
    }
}
