package dev.statefulstack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.nodes.TestedSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Compares the budgets of the tiers {@code release} and {@code extended} with the times that {@code src/release/tests.sh} has recorded. */
class TiersTest {
    private static final int CORES = 2;

    /** How many release tests the runner starts at once. */
    private static final int JOBS = 2;

    private static Map<String, ReleaseTests.Listed> tests;
    private static Map<String, Duration> recorded;

    @BeforeAll
    static void read() throws Exception {
        tests = ReleaseTests.all();
        recorded = column("results.tsv", "seconds").stream()
                .collect(Collectors.toMap(Cell::test, cell -> Duration.ofSeconds(Long.parseLong(cell.value()))));
    }

    /** A time from an overloaded machine already includes the other job's work. Any other test counts as if nothing could run beside it. */
    @Test
    void theReleaseTierTakesAtMost150Minutes() throws IOException {
        Set<String> overloaded = column("stages.tsv", "load").stream()
                .filter(load -> Double.parseDouble(load.value()) > 2 * CORES)
                .map(Cell::test)
                .collect(Collectors.toSet());

        assertThat(recorded.keySet())
                .as("run a test once with src/release/tests.sh, to record its time")
                .containsAll(tier("release"));
        assertThat(tier("release").stream()
                        .map(test -> recorded.get(test).dividedBy(overloaded.contains(test) ? JOBS : 1))
                        .reduce(Duration.ZERO, Duration::plus))
                .as("shorten the tests, or move one to the tier extended")
                .isLessThanOrEqualTo(Duration.ofMinutes(150));
    }

    @Test
    void eachExtendedTestTakesAtMost45Minutes() {
        assertThat(tier("extended"))
                .filteredOn(test -> recorded.getOrDefault(test, Duration.ZERO).compareTo(Duration.ofMinutes(45)) > 0)
                .as("split these, and delete their rows in results.tsv")
                .isEmpty();
    }

    @Test
    void theReleaseTierHasBothPromisesAndAnUpgradeOfEachSystem() {
        for (TestedSystem system : TestedSystem.values()) {
            for (String suite : List.of("DurabilityNodesTest#", "IsolationNodesTest#", "UpgradeNodesTest#")) {
                assertThat(tier("release"))
                        .as(suite + system)
                        .anyMatch(test -> test.startsWith(suite + system.script()));
            }
        }
        assertThat(tier("release")).anyMatch(test -> test.startsWith("ShopUpgradeNodesTest#"));
    }

    private static List<String> tier(String tag) {
        return tests.keySet().stream()
                .filter(test -> tests.get(test).tag().equals(tag))
                .toList();
    }

    private record Cell(String test, String value) {}

    private static List<Cell> column(String file, String name) throws IOException {
        List<List<String>> rows = Files.readAllLines(Path.of("src/release", file)).stream()
                .map(line -> List.of(line.split("\t", -1)))
                .toList();
        int column = rows.getFirst().indexOf(name);
        return rows.stream()
                .skip(1)
                .map(row -> new Cell(row.getFirst(), row.get(column)))
                .toList();
    }
}
