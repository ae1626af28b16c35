package dev.statefulstack.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoldenFilesTest {
    private static final String PLAIN = """
            kind: ConfigMap
            metadata:
              name: db-0123456789
            data:
              start.sh: |
                set -e
                prepare
                port=80
                serve
                stop
            ---
            kind: StatefulSet
            metadata:
              name: db
            spec:
              replicas: 3
              template:
                spec:
                  volumes:
                  - name: files
                    configMap:
                      name: db-0123456789
            """;

    @TempDir
    Path folder;

    private final Map<String, String> cases = new HashMap<>();
    private Path difference;

    @BeforeEach
    void acceptTwoCases() throws IOException {
        difference = folder.resolve("golden/db/other.approved.diff");
        Files.createDirectory(folder.resolve("templates"));
        Files.writeString(folder.resolve("templates/start.sh"), "set -e\nprepare\nport=@{port}\nserve\nstop\n");
        cases.put("db/plain", PLAIN);
        cases.put("db/other", PLAIN.replace("port=80", "port=81").replace("0123456789", "abcdefabcd"));
        files(true).verify("db/plain");
        files(true).verify("db/other");
    }

    private GoldenFiles files(boolean accepts) {
        return new GoldenFiles(
                folder.resolve("golden"),
                folder.resolve("templates"),
                name -> Objects.requireNonNull(cases.get(name)),
                accepts);
    }

    @Test
    void theFirstCaseIsCompleteAndTheNextIsItsDifference() throws IOException {
        assertThat(folder.resolve("golden/db/plain.approved.yaml")).hasContent(PLAIN);
        assertThat(Files.readString(difference).replaceAll("[0-9a-f]{16}", "SUM"))
                .isEqualTo("""
                base: db/plain
                manifests: SUM
                pods of StatefulSet db: SUM

                === changes ConfigMap db-<hash>
                @@ data.start.sh
                -     port=80
                +     port=81
                """);
    }

    @Test
    void aProgramIsNamedAboveItsFilledLines() throws IOException {
        cases.put("db/other", PLAIN.replace("start.sh", "run.sh"));
        files(true).verify("db/other");

        assertThat(difference).content().endsWith("+   run.sh: |\n+     <template start.sh>\n+     port=80\n");
    }

    @Test
    void aNewObjectIsComparedWithASimilarOne() throws IOException {
        cases.put("db/other", PLAIN + PLAIN.substring(PLAIN.indexOf("---")).replace("name: db\n", "name: second\n"));
        files(true).verify("db/other");

        assertThat(difference).content().endsWith("""
                === adds StatefulSet second, like StatefulSet db
                @@ metadata
                -   name: db
                +   name: second
                """);
    }

    @Test
    void anotherStackNameIsOneLine() throws IOException {
        String named = PLAIN.replace("metadata:\n", "metadata:\n  labels:\n    app.kubernetes.io/instance: db\n");
        cases.put("db/plain", named);
        cases.put("db/other", named.replace("db", "shop"));
        files(true).verify("db/other");

        assertThat(difference).content().endsWith("\nrenames db to shop\n");
    }

    @ParameterizedTest
    @CsvSource({
        "abcdefabcd, abcdefabce, true",
        "replicas: 3, replicas: 5, false",
        "name: files, 'name: \"files\"', false",
        "'    serve', '      serve', false"
    })
    void everyChangeFailsAndOnlyARestartChangesTheChecksumOfThePods(String text, String replacement, boolean restarts)
            throws IOException {
        String pods = Files.readAllLines(difference).get(2);
        cases.computeIfPresent("db/other", (_, yaml) -> yaml.replace(text, replacement));

        assertThatThrownBy(() -> files(false).verify("db/other"))
                .hasMessageContainingAll("other.approved.diff differs", "-Dgolden=accept", "+manifests: ");
        files(true).verify("db/other");
        files(false).verify("db/other");
        assertThat(Files.readAllLines(difference).contains(pods)).isEqualTo(!restarts);
    }

    @Test
    void aMissingFileFails() throws IOException {
        Files.delete(difference);

        assertThatThrownBy(() -> files(false).verify("db/other")).hasMessageContaining("db/other has no golden file");
    }

    @Test
    void anOrphanedFileFailsUntilItsDeletionIsAccepted() throws IOException {
        assertThatThrownBy(() -> files(false).verifyFolder("db", List.of("plain")))
                .hasMessageContainingAll("no case has", "other.approved.diff");
        files(true).verifyFolder("db", List.of("plain"));
        assertThat(difference).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"base: db/gone, diff:1: 'base: db/gone' names no case", "base: db/other, form a cycle"})
    void aWrongBaseIsNotAccepted(String line, String message) throws IOException {
        Files.writeString(difference, line);

        assertThatThrownBy(() -> files(true).verify("db/other")).hasMessageContaining(message);
    }

    @Test
    void everyFolderOfTheRepositoryHasAGoldenTest() throws IOException {
        List<String> names = Golden.names();
        try (Stream<Path> folders = Files.list(Path.of("golden"))) {
            assertThat(folders.map(each -> each.getFileName() + "/"))
                    .filteredOn(system -> names.stream().noneMatch(name -> name.startsWith(system)))
                    .containsExactly("released/");
        }
    }
}
