package dev.statefulstack.compat;

import static dev.statefulstack.compat.Cli.filesIn;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.pages.Page;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Programs, scripts and command lines that follow the manual of the {@link LastRelease} still work. They come from its commit, so a
 * failure means that the library has broken what a user has. Their manifests and findings may change.
 */
@Tag("exhaustive")
class OldProgramsTest {
    /** Separates a command line from the file with the release's output. */
    private static final String OUTPUT = " > ";

    private Path folder;
    private Cli cli;

    @BeforeEach
    void extractExamples(@TempDir Path temporary) throws Exception {
        folder = temporary;
        cli = new Cli(folder);
        LastRelease.extract(folder, "examples");
    }

    @Test
    void theManualsJavaBlocksGiveManifests(@TempDir Path output) throws Exception {
        LastRelease.extract(folder, "README.md", "src/doc");
        List<String> failed = new ArrayList<>();
        List<String> manifests = new ArrayList<>();
        for (Path file : filesIn(folder, ".md")) {
            try {
                new Page(file, Files.readString(file))
                        .manifests(Files.createTempDirectory(output, "page"))
                        .values()
                        .forEach(manifests::addAll);
            } catch (UserError | RuntimeException e) {
                failed.add(folder.relativize(file) + ": " + e.getMessage());
            }
        }
        assertThat(failed).isEmpty();
        assertThat(manifests).filteredOn(yaml -> yaml.contains("\nkind: ")).hasSizeGreaterThan(150);
    }

    @Test
    void theExampleScriptsGiveManifests() throws IOException {
        assertThat(filesIn(folder, ".jsh")).hasSizeGreaterThan(10).allSatisfy(script -> {
            Cli.Result result = cli.run("run ./" + folder.relativize(script));
            assertThat(result.exitCode()).as(result.err()).isZero();
            assertThat(result.out()).contains("\nkind: ");
        });
    }

    @Test
    void theExampleShopGivesManifests() throws IOException {
        compile(List.of(folder.resolve("examples/shop/Platform.java"), folder.resolve("examples/Kafka.java")));

        Cli.Result result = cli.run("generate --classes=./classes --output=./shop");

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(folder.resolve("shop/production/db.yaml")).content().contains("\nkind: StatefulSet\n");
    }

    @Test
    void theExampleRepositoryKeepsItsFiles() throws IOException {
        compile(filesIn(folder.resolve("examples/platform-repo/src/main/java"), ".java"));
        Path manifests = folder.resolve("examples/platform-repo/manifests");
        String options = " --classes=./classes --output=./examples/platform-repo/manifests --kustomization"
                + " --owner=com.example:platform";
        String index = Files.readString(manifests.resolve(".statefulstack"));
        List<Path> before = filesIn(manifests, "");

        Cli.Result generated = cli.run("generate" + options);

        assertThat(generated.exitCode()).as(generated.err()).isZero();
        assertThat(filesIn(manifests, "")).isEqualTo(before);
        assertThat(manifests.resolve(".statefulstack")).hasContent(index);
        assertThat(cli.run("check" + options).exitCode()).isZero();
    }

    @Test
    void commandLinesKeepTheirExitCodesAndJsonFields() throws IOException {
        cli.copyFrom(Path.of("src/test/compat/commands"));
        List<String> failed = new ArrayList<>();
        for (String line : Files.readAllLines(folder.resolve("commands.txt"))) {
            if (line.startsWith("#")) {
                continue;
            }
            String[] commandAndOutput = line.split(OUTPUT, 2);
            String[] exitCodeAndWords = commandAndOutput[0].split(" ", 2);
            Cli.Result result = cli.run(exitCodeAndWords[1]);
            if (result.exitCode() != Integer.parseInt(exitCodeAndWords[0])) {
                failed.add(line + "\nexits with code " + result.exitCode() + "\n" + result.err());
            } else if (commandAndOutput.length > 1) {
                Set<String> lost = JsonFields.of(Files.readString(folder.resolve(commandAndOutput[1])));
                lost.removeAll(JsonFields.of(result.out()));
                if (!lost.isEmpty()) {
                    failed.add(line + "\nlacks " + lost);
                }
            }
        }
        assertThat(failed).isEmpty();
    }

    private void compile(List<Path> sources) throws IOException {
        Path classes = Files.createDirectories(folder.resolve("classes"));
        List<String> arguments = new ArrayList<>(List.of(
                "-nowarn", "-proc:none", "-cp", System.getProperty("java.class.path"), "-d", classes.toString()));
        sources.forEach(source -> arguments.add(source.toString()));
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        int exitCode =
                ToolProvider.getSystemJavaCompiler().run(null, messages, messages, arguments.toArray(String[]::new));
        assertThat(exitCode).as(messages.toString(StandardCharsets.UTF_8)).isZero();
    }
}
