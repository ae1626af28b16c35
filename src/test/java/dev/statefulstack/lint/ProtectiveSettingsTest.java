package dev.statefulstack.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.stack.StackBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each setting of each default stack has a row in the table: the rule that reports its removal, or why there is none. */
class ProtectiveSettingsTest {
    private static final Path TABLE = Path.of("src/test/resources/lint/protective-settings.txt");

    /** @param systems empty for all that no other row names */
    private record Row(List<String> systems, List<String> settings, String verdict) {
        boolean isRule() {
            return !verdict.contains(" ");
        }
    }

    /** Redis has the manifests of Valkey. */
    static List<String> systems() {
        return Systems.WITH_STACKS.stream()
                .map(Systems.Known::name)
                .filter(name -> !name.equals("redis"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("systems")
    @Tag("exhaustive")
    void eachRemovedSettingHasAFindingOrAReason(String system) throws IOException {
        StackSettings settings = settingsOf(system);
        List<String> before = findings(settings.without(""));
        List<Row> rows = rows();
        SoftAssertions softly = new SoftAssertions();
        for (String setting : settings.names()) {
            List<Row> matching = rowsFor(rows, system, setting);
            softly.assertThat(matching).as("rows for %s in %s", setting, TABLE).hasSize(1);
            for (Row row : matching) {
                if (row.isRule()) {
                    softly.assertThat(before).as("with %s", setting).doesNotContain(row.verdict());
                    softly.assertThat(findings(settings.without(setting)))
                            .as("%s without %s", system, setting)
                            .contains(row.verdict());
                }
            }
        }
        softly.assertAll();
    }

    @Test
    void theTableNamesOnlySettingsThatStacksHave() throws IOException {
        List<Row> rows = rows();
        Set<String> unused = new TreeSet<>();
        rows.forEach(row -> row.settings().forEach(setting -> unused.add(row.systems() + " " + setting)));
        for (String system : systems()) {
            for (String setting : settingsOf(system).names()) {
                rowsFor(rows, system, setting).forEach(row -> unused.remove(row.systems() + " " + setting));
            }
        }
        assertThat(unused).isEmpty();
    }

    private static StackSettings settingsOf(String system) {
        return new StackSettings(stackOf(system, system).yaml());
    }

    /** The default stack, in the namespace shop. */
    static StackBase<?> stackOf(String system, String name) {
        StackBase<?> stack = Systems.WITH_STACKS.stream()
                .filter(known -> known.name().equals(system))
                .findFirst()
                .orElseThrow()
                .stack()
                .apply(name);
        StackBase<?> complete = stack instanceof ElasticsearchStack search ? search.insecure() : stack;
        return complete.namespace("shop");
    }

    private static List<Row> rowsFor(List<Row> rows, String system, String setting) {
        List<Row> all =
                rows.stream().filter(row -> row.settings().contains(setting)).toList();
        List<Row> own =
                all.stream().filter(row -> row.systems().contains(system)).toList();
        return own.isEmpty()
                ? all.stream().filter(row -> row.systems().isEmpty()).toList()
                : own;
    }

    private static List<Row> rows() throws IOException {
        List<Row> rows = new ArrayList<>();
        for (String line : Files.readAllLines(TABLE)) {
            if (!line.isBlank() && !line.startsWith("#")) {
                String[] cells = line.split(" \\| ", -1);
                assertThat(cells).as(line).hasSize(3);
                rows.add(new Row(cells[0].equals("*") ? List.of() : words(cells[0]), words(cells[1]), cells[2]));
            }
        }
        return rows;
    }

    private static List<String> words(String cell) {
        return List.of(cell.split(" ", -1));
    }

    private static List<String> findings(String yaml) {
        return StatefulStack.lint().text("stack.yaml", yaml).run().findings().stream()
                .map(Finding::id)
                .toList();
    }
}
