package dev.statefulstack.change;

import dev.statefulstack.FixtureDiff;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Expands each row of the catalogue from its {@code <row>.diff} to the two files that {@code plan} compares. */
public final class CatalogueFiles {
    static final Path SOURCES = Path.of("src/test/resources/change");

    private static final String DIFF = ".diff";
    private static final Map<String, Path> FOLDERS = new ConcurrentHashMap<>();

    private CatalogueFiles() {}

    /** Returns the names of the rows that have a diff, sorted. */
    public static List<String> rows() {
        try (Stream<Path> files = Files.list(SOURCES)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(DIFF))
                    .map(name -> name.replace(DIFF, ""))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a folder with the row's {@code old.yaml} and {@code new.yaml}. */
    public static Path folder(String row) {
        return FOLDERS.computeIfAbsent(row, CatalogueFiles::expand);
    }

    /** Returns the file {@code <row>/old.yaml} or {@code <row>/new.yaml}. */
    public static Path file(String path) {
        int slash = path.indexOf('/');
        return folder(path.substring(0, slash)).resolve(path.substring(slash + 1));
    }

    static FixtureDiff diff(String row) throws IOException {
        return FixtureDiff.read(SOURCES.resolve(row + DIFF));
    }

    private static Path expand(String row) {
        try {
            FixtureDiff diff = diff(row);
            List<String> lines = diff.lines();
            int change = lines.indexOf("+++ new") - 1;
            if (change < 0
                    || (change > 0
                            && !(lines.get(1).equals("+++ old")
                                    && lines.get(change).equals("--- old")))) {
                throw diff.fault(
                        0,
                        "write '--- database.yaml' and '+++ new' above the change. To edit the shared file first, write"
                                + " '--- database.yaml', '+++ old' and those edits, and then '--- old' and '+++ new'");
            }
            List<String> old = diff.edited(diff.shared(0, "--- "), 0, change, '-', '+');
            Path folder = Files.createDirectories(Path.of("target/change", row));
            write(folder.resolve("old.yaml"), old);
            write(folder.resolve("new.yaml"), diff.edited(old, change, lines.size(), '-', '+'));
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces the file in one step, because a test in another JVM may be reading it. */
    private static void write(Path file, List<String> lines) throws IOException {
        Path next = file.resolveSibling(ProcessHandle.current().pid() + ".tmp");
        Files.writeString(next, String.join("\n", lines) + "\n");
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
