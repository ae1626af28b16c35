package dev.statefulstack.internal.cli.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.cli.script.ScriptCache;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackProvider;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code apply} learns from the directory that {@code generate} wrote. */
public class GeneratedFilesTest {
    /** The unnamed environment's folder contains the others. */
    public static final class Stacks implements StackProvider {
        @Override
        public List<Environment> environments() {
            return List.of(
                    Environment.only(StatefulStack.etcd("root")).context("kind"),
                    Environment.of("eu/production", StatefulStack.etcd("db")).context("arn:aws:eks/prod"),
                    Environment.of("staging", StatefulStack.etcd("db").secure()));
        }
    }

    @TempDir
    private Path folder;

    private void generate(Layout layout, List<String> providers, @Nullable Path scripts) throws Exception {
        PrintStream err = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        new Project(
                        new StackSources(List.of(), providers, scripts, ScriptCache.none(), false),
                        err,
                        false,
                        Progress.NONE)
                .generate(new Project.Target(folder.resolve("out"), layout, false, "", List.of()));
    }

    private void generate(Layout layout) throws Exception {
        generate(layout, List.of(Stacks.class.getName()), null);
    }

    /** Whether the first StatefulSet's stack is whole, and the context. */
    private String read(String path) throws Exception {
        String input = folder.resolve("out").resolve(path).toString();
        List<Document> documents = Snapshot.read(input).documents();
        GeneratedFiles files = new GeneratedFiles(input, documents);
        boolean isWhole = documents.stream()
                .anyMatch(each -> files.isWhole(each.root().position().file()));
        return (isWhole + " " + files.context().ofAll()).strip();
    }

    @ParameterizedTest
    @CsvSource({
        "STACK, eu/production, true arn:aws:eks/prod",
        "STACK, eu/production/db.yaml, true arn:aws:eks/prod",
        "STACK, root.yaml, true kind",
        "STACK, staging, true",
        "SPLIT, staging, true",
        "SPLIT, staging/db.yaml, true",
        "SPLIT, staging/db.programs.yaml, true",
        "SPLIT, root.yaml, true kind",
        "RESOURCE, eu/production, true arn:aws:eks/prod",
        "RESOURCE, staging/db, true",
        "RESOURCE, eu/production/db/db.statefulset.yaml, false arn:aws:eks/prod"
    })
    void theIndexProvesAStackWholeAndNamesItsContext(Layout layout, String path, String expected) throws Exception {
        generate(layout);

        assertThat(read(path)).isEqualTo(expected);
    }

    @Test
    void aMissingOrUnlistedFileProvesNothing() throws Exception {
        generate(Layout.RESOURCE);
        Path stack = folder.resolve("out/staging/db");
        Files.copy(stack.resolve("db.statefulset.yaml"), folder.resolve("out/copy.yaml"));
        Files.delete(stack.resolve("db.service.yaml"));

        assertThat(read("staging")).isEqualTo("false");
        assertThat(read("copy.yaml")).isEqualTo("false");
    }

    @Test
    void aScriptBelongsToTheEnvironmentOfItsDirectory() throws Exception {
        Path scripts = Files.createDirectories(folder.resolve("scripts/production"));
        Files.writeString(
                scripts.resolve("db.jsh"),
                "emit(Environment.of(\"other\", StatefulStack.etcd(\"db\")).context(\"eu\"));");

        generate(Layout.STACK, List.of(), scripts.getParent());

        assertThat(read("production")).isEqualTo("true eu");
        assertThat(folder.resolve("out/production/db.yaml")).content().contains(Labels.ENVIRONMENT + ": production");
    }

    @ParameterizedTest
    @CsvSource({"a.jsh, a.jsh", "a.jsh, b.jsh", "production/a.jsh, production/a.jsh"})
    void twoEnvironmentsNeverShareADirectory(String first, String second) throws Exception {
        Path scripts = folder.resolve("scripts");
        Files.createDirectories(scripts.resolve("production"));
        String emit = "emit(Environment.of(\"NAME\", StatefulStack.etcd(\"db\").namespace(\"NAME\")));\n";
        Files.writeString(scripts.resolve(first), emit.replace("NAME", "staging"));
        Files.writeString(
                scripts.resolve(second),
                emit.replace("NAME", "production"),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);

        assertThatThrownBy(() -> generate(Layout.STACK, List.of(), scripts))
                .hasMessageContaining("share one directory: 'staging' in " + first + ", 'production' in " + second);
        assertThat(folder.resolve("out/db.staging.yaml")).doesNotExist();
    }

    @Test
    void aContextIsOneLine() {
        assertThatThrownBy(() -> Environment.only().context("a\nb")).hasMessageContaining("get-contexts");
    }
}
