package dev.statefulstack.nodes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Collectors;

/** The file in {@code -Dnodes.record=FOLDER}, from which the release runner and CI learn what a test has measured. */
final class RunRecord {
    private static final String FOLDER = System.getProperty("nodes.record", "");
    private static final int LONGEST_CELL = 500;

    private RunRecord() {}

    /** Whether a runner will repeat a stage that has missed its budget on an overloaded machine. */
    static boolean willRepeat() {
        return !FOLDER.isEmpty() && !Boolean.getBoolean("nodes.alone");
    }

    /** Whether {@code -Dnodes.stages=REGEX} selects a stage that no later one depends on. */
    static boolean selects(String stage) {
        return stage.matches(System.getProperty("nodes.stages", ".*"));
    }

    /** Returns the test that this thread runs, as {@code Class#method}. */
    static String currentTest() {
        return StackWalker.getInstance()
                .walk(frames -> frames.filter(frame -> frame.getClassName().matches("dev\\.statefulstack\\..*Test"))
                        .reduce((inner, outer) -> outer)
                        .map(frame -> frame.getClassName().replaceFirst(".*\\.", "") + "#" + frame.getMethodName())
                        .orElseThrow(() -> new IllegalStateException("create the scenario in the test's own thread")));
    }

    static void append(List<?> cells) {
        if (FOLDER.isEmpty()) {
            return;
        }
        String row = cells.stream()
                .map(cell -> cell.toString().replaceAll("\\s+", " ").strip())
                .map(cell -> cell.substring(0, Math.min(cell.length(), LONGEST_CELL)))
                .collect(Collectors.joining("\t", "", "\n"));
        try {
            Files.writeString(
                    Files.createDirectories(Path.of(FOLDER)).resolve("stages.tsv"),
                    row,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
