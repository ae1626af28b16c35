package com.example;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.stack.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Does each command's work through the public API, as a user's own program would. Arguments: COMMAND FOLDER [FORMAT]. */
public final class LibraryCalls {
    private LibraryCalls() {}

    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[1]);
        switch (arguments[0]) {
            case "generate" -> generate(folder);
            case "check" -> check(folder);
            case "plan" -> IO.println(plan(folder, arguments[2]));
            case "lint" -> IO.println(StatefulStack.lint(folder.toString()).run().text(false));
            case "requirements" -> environments().forEach(environment -> environment.requirements().forEach(IO::println));
            default -> throw new IllegalArgumentException("unknown command: " + arguments[0]);
        }
    }

    private static List<Environment> environments() {
        return new BenchmarkProvider().environments();
    }

    private static void generate(Path folder) throws IOException {
        for (Environment environment : environments()) {
            environment.manifests().writeTo(folder.resolve(environment.name()));
        }
    }

    private static void check(Path folder) throws IOException {
        for (Environment environment : environments()) {
            for (var file : environment.manifests().files().entrySet()) {
                Path path = folder.resolve(environment.name(), file.getKey());
                if (!Files.readString(path).equals(file.getValue())) {
                    throw new IllegalStateException(path + " is out of date");
                }
            }
        }
    }

    private static String plan(Path folder, String format) {
        Map<String, Change> changes = new LinkedHashMap<>();
        for (Environment environment : environments()) {
            Snapshot now = Snapshot.ofFiles(environment.name(), environment.manifests().files());
            changes.put(environment.name(), Changes.between(Snapshot.of(folder.resolve(environment.name())), now));
        }
        return switch (format) {
            case "text" -> Change.text(changes);
            case "json" -> Change.json(changes);
            case "markdown" -> Change.markdown(changes);
            default -> throw new IllegalArgumentException("unknown format: " + format);
        };
    }
}
