package dev.statefulstack.script;

import dev.statefulstack.internal.cli.script.ScriptRunner;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The scripts of the examples. Each runs once for all tests, since compiling one takes a second. */
public final class ExampleScripts {
    /** What a run gave. */
    public record Result(int exitCode, String out, String err) {}

    private static final Map<Path, Result> RESULTS = new HashMap<>();

    private ExampleScripts() {}

    public static List<Path> all() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("examples"))) {
            return files.filter(file -> file.toString().endsWith(".jsh"))
                    .sorted()
                    .toList();
        }
    }

    public static synchronized Result run(Path script) {
        return RESULTS.computeIfAbsent(script, ExampleScripts::evaluate);
    }

    private static Result evaluate(Path script) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = new ScriptRunner(
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8))
                .run(script.toString());
        return new Result(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
