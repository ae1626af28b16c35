package dev.statefulstack.lint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.FixtureDiff;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** People write the edits by hand, so a mistake in them is told with its place. */
class RuleEditsTest {
    @TempDir
    private Path folder;

    @BeforeEach
    void aFileThatRulesShare() throws IOException {
        Files.writeString(
                folder.resolve("database.yaml"), "kind: A\nname: x\nport: 1\n---\nkind: B\nname: x\nport: 1\n");
    }

    private RuleEdits edits(String... lines) {
        return new RuleEdits(new FixtureDiff(folder.resolve("rule.diff"), List.of(lines)));
    }

    @Test
    void theDifferenceGoesBelowTheLinesThatNameItsPlace() throws IOException {
        RuleEdits edits =
                edits("--- wrong", "+++ database.yaml", "  kind: B", "...", "- port: {0 times 3}", "+ port: 1");
        assertThat(edits.right())
                .containsExactly("kind: A", "name: x", "port: 1", "---", "kind: B", "name: x", "port: 1");
        assertThat(edits.wrong())
                .containsExactly("kind: A", "name: x", "port: 1", "---", "kind: B", "name: x", "port: 000");
    }

    @Test
    void whatTheSharedFileLacksIsAddedToBoth() throws IOException {
        RuleEdits edits = edits(
                "--- database.yaml",
                "+++ right",
                "- name: x",
                "+ name: y",
                "...",
                "  kind: B",
                "+ host: z",
                "--- wrong",
                "+++ right",
                "- host: Z",
                "+ host: z");
        assertThat(edits.right())
                .containsExactly("kind: A", "name: y", "port: 1", "---", "kind: B", "host: z", "name: x", "port: 1");
        assertThat(edits.wrong())
                .containsExactly("kind: A", "name: y", "port: 1", "---", "kind: B", "host: Z", "name: x", "port: 1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--- wrong;+++ database.yaml;  kind: B;...;- port: 2;+ port: 3 | :5: database.yaml does not have these lines,"
                        + " one below the other, after its line 5. After the mark and a space",
                "--- wrong;+++ database.yaml;- port: 2 | :3: these lines are all new. Write the line above them too",
                "--- wrong;+++ database.yaml;-port: 2  | :3: '-port: 2' does not begin with '- ', '+ ' or two spaces",
                "--- wrong;+++ data.yaml;- port: 2     | :2: '+++ data.yaml' is not '+++ ' and a file beside this one",
                "--- wrong;+++ right;- port: 2         | :2: nothing above makes 'right'. Write '+++ database.yaml' here",
                "- port: 2;+ port: 1                   | :1: write '--- wrong' and '+++ database.yaml' above the difference"
            })
    void aMistakeIsReportedWithItsLine(String lines, String message) {
        assertThatThrownBy(() -> edits(lines.split(";", -1)).wrong()).hasMessageContaining("rule.diff" + message);
    }
}
