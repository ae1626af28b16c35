package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the page on test design against the planted mistakes, their rules, and the tests that it names. */
class TestingPageTest {
    private static final Path PAGE = Path.of("src/doc/contributing/test-design.md");

    static List<Mistake> mistakes() {
        return Mistakes.ALL;
    }

    /** The same texts that the servers start from. */
    @ParameterizedTest
    @MethodSource("mistakes")
    void theMistakeIsFoundAndTheGoodManifestIsNot(Mistake mistake) {
        String good = mistake.good().yaml();
        assertThat(mistake.findings(good)).doesNotContain(mistake.rule());
        if (mistake.isFoundByPlan()) {
            assertThat(mistake.verdicts(mistake.bad())).contains(mistake.rule());
            assertThat(mistake.verdicts(good)).doesNotContain(mistake.rule());
        } else {
            assertThat(mistake.findings(mistake.bad())).contains(mistake.rule());
        }
    }

    @Test
    void thePageHasARowForEachMistakeAndNoOther() throws IOException {
        assertThat(rows("mistake").stream().map(row -> row.getFirst()).toList())
                .containsExactlyElementsOf(
                        mistakes().stream().map(Mistake::name).toList());
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void theRowSaysWhatTheServersSayAndWhatFindsIt(Mistake mistake) throws IOException {
        List<String> row = rows("mistake").stream()
                .filter(cells -> cells.getFirst().equals(mistake.name()))
                .findFirst()
                .orElseThrow();
        assertThat(row.get(2))
                .isEqualTo(mistake.isFoundByPlan() ? "`plan`: `" + mistake.rule() + "`" : "`" + mistake.rule() + "`");
        assertThat(row.get(1).startsWith("the gate waits;"))
                .isEqualTo(mistake.symptom() == Mistake.Symptom.NO_START_BEHIND_THE_GATE);
        Matcher quotes = Pattern.compile("\"([^\"]+)\"").matcher(row.get(1));
        while (quotes.find()) {
            assertThat(mistake.says().replace("\\", "")).contains(quotes.group(1));
        }
    }

    @Test
    void everyTestThatIsNamedExists() throws Exception {
        List<String> names = new ArrayList<>();
        Matcher named = Pattern.compile("`(\\w+Test(?:#\\w+)?)`")
                .matcher(Files.readString(PAGE.resolveSibling("run-tests.md")));
        while (named.find()) {
            names.add(named.group(1));
        }
        for (String name : names) {
            String[] parts = name.split("#", -1);
            Class<?> test = test(parts[0]);
            if (parts.length == 1) {
                continue;
            }
            assertThat(Arrays.stream(test.getDeclaredMethods())).as(name).anySatisfy(method -> {
                assertThat(method.getName()).isEqualTo(parts[1]);
                assertThat(method.isAnnotationPresent(Test.class)
                                || method.isAnnotationPresent(ParameterizedTest.class))
                        .isTrue();
            });
        }
    }

    private static Class<?> test(String name) throws IOException, ClassNotFoundException {
        Path root = Path.of("src/test/java");
        try (Stream<Path> files = Files.walk(root)) {
            Path file = files.filter(path -> path.endsWith(name + ".java"))
                    .findFirst()
                    .orElseThrow(() -> new ClassNotFoundException(name));
            String path = root.relativize(file).toString();
            // Without initialization: a test's static field may start a cluster.
            return TestingPageTest.class
                    .getClassLoader()
                    .loadClass(path.substring(0, path.length() - ".java".length())
                            .replace(file.getFileSystem().getSeparator(), "."));
        }
    }

    /** The rows of the table with this first column heading. */
    private static List<List<String>> rows(String head) throws IOException {
        List<List<String>> rows = new ArrayList<>();
        boolean inside = false;
        for (String line : Files.readAllLines(PAGE)) {
            List<String> cells =
                    Arrays.stream(line.split("\\|", -1)).map(String::trim).toList();
            if (cells.size() < 3) {
                inside = false;
            } else if (cells.get(1).equals(head)) {
                inside = true;
            } else if (inside && !cells.get(1).startsWith("---")) {
                rows.add(cells.subList(1, cells.size() - 1));
            }
        }
        return rows;
    }
}
