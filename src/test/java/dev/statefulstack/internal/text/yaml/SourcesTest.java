package dev.statefulstack.internal.text.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.tree.Position;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files are found and read as kubectl 1.32 does it. */
class SourcesTest {
    @TempDir
    Path folder;

    private static List<String> names(Path path) {
        Sources sources = new Sources();
        sources.named(path.toString());
        assertThat(sources.failures()).isEmpty();
        return sources.sources().stream().map(Source::name).toList();
    }

    private static List<YamlDocument> documents(byte[] bytes) {
        ParsedFile text = YamlReader.read("x.yaml", bytes);
        assertThat(text.problems()).isEmpty();
        return text.documents();
    }

    private static List<YamlDocument> documents(String text) {
        return documents(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void linksToFilesAndToFoldersAreFollowed() throws IOException {
        Path release = Files.createDirectories(folder.resolve("releases/42"));
        Files.writeString(folder.resolve("shared.yaml"), "a: 1\n");
        Files.createSymbolicLink(release.resolve("linked.yaml"), Path.of("../../shared.yaml"));
        Path current = Files.createSymbolicLink(folder.resolve("current"), Path.of("releases/42"));
        assertThat(names(release)).containsExactly(release + "/linked.yaml");
        assertThat(names(current)).containsExactly(current + "/linked.yaml");
    }

    @Test
    void anEmptyNameIsNotTheWorkingDirectory() {
        Sources sources = new Sources();
        sources.named("");
        assertThat(sources.sources()).isEmpty();
        assertThat(sources.failures()).singleElement().asString().contains("is a variable not set?");
    }

    @Test
    void documentsOfJsonFollowEachOther() {
        List<YamlDocument> documents = documents("{\"a\": \"}{\"}\n{\"a\": [2]} {\"a\": 3}\n");
        assertThat(documents).hasSize(3);
        assertThat(Nodes.text(documents.get(0).root(), "a")).isEqualTo("}{");
        assertThat(documents.get(2).root().position()).isEqualTo(new Position("x.yaml", 2, 12));
    }

    /** To copy the rest for each of them would take minutes. */
    @Test
    void thousandsOfDocumentsOfJsonStandOnOneLine() {
        List<YamlDocument> documents = documents("{\"a\":1} ".repeat(90_000));
        assertThat(documents).hasSize(90_000);
        assertThat(documents.get(89_999).root().position()).isEqualTo(new Position("x.yaml", 1, 89_999 * 8 + 1));
    }

    @Test
    void tabsInStringsStay() {
        List<YamlDocument> documents = documents("a:\n  b: 'x\ty'\ns: |\n  e:\tf\n");
        assertThat(Nodes.text(documents.getFirst().root(), "a", "b")).isEqualTo("x\ty");
        assertThat(Nodes.text(documents.getFirst().root(), "s")).isEqualTo("e:\tf\n");
        assertThat(YamlReader.read("x.yaml", "a:\n\tb: 1\n").problems()).hasSize(1);
    }

    @Test
    void theLastLineEndsWhereTheFileDoesNotEndIt() {
        assertThat(Nodes.text(documents("a: |\n  run").getFirst().root(), "a")).isEqualTo("run\n");
    }
}
