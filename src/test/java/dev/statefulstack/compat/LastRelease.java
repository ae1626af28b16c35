package dev.statefulstack.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.statefulstack.script.Processes;
import dev.statefulstack.stack.Environment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The one baseline for programs and upgrades. Stored data has older fixtures, which {@link StoredData} reads. */
public final class LastRelease {
    /** Version 0.3.0. A commit, because no jar is published. */
    public static final String COMMIT = "dd9d2910";

    private static final Pattern CASE = Pattern.compile("(?ms)^=== (\\S+)\\n(.*?)(?=^=== |\\z)");

    private LastRelease() {}

    /** Returns its golden files by {@code system/case}, from the archive that {@code src/release/mark.sh} writes. */
    public static SortedMap<String, String> manifests() throws IOException {
        SortedMap<String, String> manifests = new TreeMap<>();
        CASE.matcher(StoredData.gunzip(Path.of("golden/released", COMMIT + ".gz")))
                .results()
                .forEach(each -> manifests.put(each.group(1), each.group(2)));
        return manifests;
    }

    /** Copies these files and directories of the commit into a directory. */
    public static void extract(Path directory, String... paths) throws IOException, InterruptedException {
        requireCommit();
        Processes.Result result = bash(Stream.concat(
                        Stream.of(
                                "-o",
                                "pipefail",
                                "-c",
                                "git archive " + COMMIT + " \"$@\" | tar -x -C \"$0\"",
                                directory.toString()),
                        Stream.of(paths))
                .toArray(String[]::new));
        assertThat(result.exitCode()).as(result.err()).isZero();
    }

    /** Returns a jar with its main classes. The first call compiles them against these libraries. */
    public static Path jar(String classPath) throws IOException, InterruptedException {
        requireCommit();
        Processes.Result built = bash("src/release/baseline.sh", COMMIT, classPath);
        assertThat(built.exitCode()).as(built.err()).isZero();
        return Path.of(built.out().strip());
    }

    /** Skips the test if the clone lacks the commit, or fails it in CI. */
    private static void requireCommit() throws IOException, InterruptedException {
        if (bash("-c", "git cat-file -e " + COMMIT).exitCode() != 0) {
            String missing = "this test needs git and commit " + COMMIT + ": run git fetch --unshallow";
            assumeTrue("true".equals(System.getenv("CI")), "SKIPPED: " + missing);
            throw new AssertionError(missing);
        }
    }

    private static Processes.Result bash(String... arguments) throws IOException, InterruptedException {
        List<String> command =
                Stream.concat(Stream.of("bash"), Stream.of(arguments)).toList();
        return Processes.run(
                Path.of("").toAbsolutePath(), Map.of("JAVA_HOME", System.getProperty("java.home")), command);
    }

    /** Whether this JVM runs its library instead of this build's, so that newer options and rule IDs are unknown. */
    public static boolean isLoaded() {
        return Stream.of(Environment.class.getMethods())
                .noneMatch(method -> method.getName().equals("mayLoseWrites"));
    }
}
