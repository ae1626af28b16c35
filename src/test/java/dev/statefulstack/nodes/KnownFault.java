package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A row of {@code src/release/known-faults.tsv}: a stage that fails until an issue is resolved. It explains a failure, and never makes
 * the test pass.
 *
 * @param stages a regular expression for the stage's whole name
 * @param problems a regular expression for the beginning of each problem that the fault explains
 */
record KnownFault(String test, String stages, String problems, int issue, String fault) {
    static List<KnownFault> all() throws IOException {
        return Files.readAllLines(Path.of("src/release/known-faults.tsv")).stream()
                .skip(1)
                .filter(line -> !line.isBlank())
                .map(line -> {
                    String[] cells = line.split("\t", -1);
                    assertThat(cells)
                            .as("the tab-separated columns of this row of known-faults.tsv: %s", line)
                            .hasSize(5);
                    return new KnownFault(cells[0], cells[1], cells[2], Integer.parseInt(cells[3]), cells[4]);
                })
                .toList();
    }

    boolean explains(String failedTest, String stage, String problem) {
        return test.equals(failedTest)
                && stage.matches(stages)
                && Pattern.compile(problems, Pattern.DOTALL).matcher(problem).lookingAt();
    }
}
