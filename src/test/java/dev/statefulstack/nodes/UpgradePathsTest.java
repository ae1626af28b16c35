package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Main;
import dev.statefulstack.nodes.UpgradePath.Rollback;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the manual and {@code plan} promise the rollbacks that {@link UpgradeNodesTest} runs. */
class UpgradePathsTest {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| \\[([^]]+)]\\S+ \\| (none|until|at any time|)");

    static List<UpgradePath<?>> paths() {
        return UpgradePath.ALL;
    }

    @Test
    void theManualHasEachPathWithItsRollback() throws IOException {
        String page = Files.readString(Path.of("src/doc/operate/upgrade-servers.md"));
        assertThat(ROW.matcher(page).results().map(row -> row.group(1) + ": " + row.group(2)))
                .containsExactlyElementsOf(paths().stream()
                        .map(path -> path.name() + ": " + words(path.rollback()))
                        .toList());
    }

    @Test
    void eachPathHasATestOnRealNodes() {
        assertThat(UpgradeNodesTest.class.getDeclaredMethods())
                .filteredOn(method -> method.isAnnotationPresent(Test.class))
                .hasSameSizeAs(paths());
    }

    private static String words(Rollback rollback) {
        return switch (rollback) {
            case NEVER -> "none";
            case HALFWAY -> "until";
            case ALWAYS -> "at any time";
        };
    }

    @ParameterizedTest
    @MethodSource("paths")
    void planSaysWhenTheRollbackEnds(UpgradePath<?> path, @TempDir Path folder) throws IOException {
        Path older = Files.writeString(folder.resolve("older.yaml"), path.yaml(path.older()));
        Path newer = Files.writeString(folder.resolve("newer.yaml"), path.yaml(path.newer()));
        String upgrade = plan(older, newer);
        assertThat(upgrade).contains("\nThis change can be applied");
        assertThat(upgrade.contains("No rollback after: step"))
                .as(upgrade)
                .isEqualTo(path.flags().contains("--end-rollback"));
        assertThat(upgrade.contains("[upgrade-irreversible]")).as(upgrade).isEqualTo(path.rollback() == Rollback.NEVER);
        assertThat(plan(newer, older))
                .contains(path.allowsDowngrade() ? "This change can be applied" : "Do not apply this change");
    }

    private static String plan(Path before, Path after) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        Main.run(out, out, "plan", before.toString(), after.toString());
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
