package dev.statefulstack.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Main;
import dev.statefulstack.pages.Page.Block;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adds the tests of {@code ci.md} to a project from {@code init}, and sees each of them fail and pass with the real Maven. */
@Tag("exhaustive")
class GoldenTestsPageTest {
    @TempDir
    Path folder;

    @Test
    void theTestsFailAndThenPass() throws Exception {
        Path project = folder.resolve("project");
        assertThat(Main.run(System.out, System.err, "init", project.toString())).isZero();
        Page page = Page.of(Path.of("src/doc/repository/ci.md"));
        List<String> commands = new ArrayList<>();
        for (Block block :
                new Page(page.file(), page.text().substring(page.text().indexOf("## Golden tests"))).blocks()) {
            switch (block.language()) {
                case "xml" -> edit(project.resolve("pom.xml"), "</dependencies>", block.text() + "$0");
                case "sh" -> commands.add(block.text());
                default -> {
                    Files.createDirectories(project.resolve(block.title()).getParent());
                    Files.writeString(project.resolve(block.title()), block.text());
                }
            }
        }
        Shell shell = new Shell(folder.resolve("programs"), Walkthrough.install(folder.resolve("repository")));

        useDefaults(project, "production");
        Processes.Result first = shell.run(project, Map.of(), "-ec", commands.get(0));
        assertThat(first.out())
                .contains("Tests run: 2,", "PinnedTest.production.received.txt", "staging pulls apache/kafka");
        assertThat(first.exitCode()).isOne();

        useDefaults(project, "staging");
        Processes.Result second = shell.run(project, Map.of(), "-ec", commands.get(1));
        assertThat(second.out()).as(second.err()).contains("Tests run: 2, Failures: 0, Errors: 0, Skipped: 0");
        assertThat(second.exitCode()).isZero();
    }

    private static void useDefaults(Path project, String environment) throws IOException {
        edit(
                project.resolve("src/main/java/com/example/Platform.java"),
                "Environment.of\\(\"" + environment + "\", \\w+\\)",
                "Company.defaults($0)");
    }

    private static void edit(Path file, String pattern, String replacement) throws IOException {
        Files.writeString(file, Files.readString(file).replaceFirst(pattern, replacement));
    }
}
