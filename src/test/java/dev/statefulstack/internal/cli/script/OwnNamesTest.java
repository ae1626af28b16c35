package dev.statefulstack.internal.cli.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.script.Processes;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A script's own types and imports win over the automatic imports. */
@Tag("exhaustive")
class OwnNamesTest {
    /** The name of every type that scripts have without an import. */
    private static final Set<String> NAMES = new TreeSet<>();

    @TempDir
    Path folder;

    @BeforeAll
    static void findNames() throws IOException {
        for (Import line : StartupImports.ALL) {
            (line.isWildcard() ? classFiles(line.from().replace('.', '/')) : List.of(line.name()))
                    .stream()
                            .filter(name ->
                                    name.matches("\\w+") && !line.types(name).isEmpty())
                            .forEach(NAMES::add);
        }
        assertThat(NAMES)
                .contains("Severity", "KafkaStack", "StatefulStack", "Job", "List")
                .hasSizeGreaterThan(1000);
    }

    private static List<String> classFiles(String directory) throws IOException {
        if (directory.startsWith("io/")) {
            List<String> names = new ArrayList<>();
            for (URL url : Collections.list(Import.class.getClassLoader().getResources(directory))) {
                try (FileSystem jar = FileSystems.newFileSystem(URI.create(url.toString()), Map.of())) {
                    names.addAll(classFiles(jar.getPath(directory)));
                }
            }
            return names;
        }
        return classFiles(
                directory.startsWith("java/")
                        ? Path.of(URI.create("jrt:/java.base/" + directory))
                        : Path.of("target/classes", directory));
    }

    private static List<String> classFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString().replace(".class", ""))
                    .toList();
        }
    }

    private static String forEveryName(String template) {
        return NAMES.stream().map(name -> template.replace("NAME", name)).collect(Collectors.joining("\n"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "final class NAME {} ",
                "record NAME<T>(T a) {}",
                "enum /* ours */\nNAME { A }",
                "interface NAME {}",
                "import acme.NAME;",
                "import static acme.Types.NAME"
            })
    void noNameThatAScriptDefinesIsImported(String definition) {
        assertThat(StartupImports.choices(forEveryName(definition)).getFirst()).isEmpty();
    }

    /** It needs a process, because the user's classes are on the library's class path. */
    @Test
    void aWildcardImportWinsForEveryName() throws Exception {
        ClassPath.compile(
                "Types",
                "package acme; public interface Types { interface Own {}"
                        + forEveryName("interface NAME extends Own {}") + "}",
                folder);
        Files.writeString(
                folder.resolve("own.jsh"),
                "import static acme.Types.*;\nvoid check(Class<? extends Own> type) {}\n{"
                        + forEveryName("check(NAME.class);")
                        + "}\nemit(dev.statefulstack.StatefulStack.etcd(\"own\"));");

        Processes.Result result = Processes.run(
                folder,
                Map.of(),
                List.of(
                        Processes.tool("java"),
                        "-cp",
                        Processes.CLASS_PATH + File.pathSeparator + folder,
                        "dev.statefulstack.Main",
                        "run",
                        "--no-cache",
                        "own.jsh"));

        assertThat(result.out()).as(result.err()).contains("name: own\n");
    }

    /** Returns the value of the script's variable {@code v}. */
    private String value(String script) throws IOException, UserError {
        Path file = Files.writeString(
                folder.resolve("own.jsh"),
                script.replace("\\n", "\n") + "\nSystem.out.print(v); emit(StatefulStack.etcd(\"own\"));");
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        new ScriptRunner(System.out, new PrintStream(printed, true, StandardCharsets.UTF_8)).stacks(file.toString());
        return printed.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            enum Severity { LOW } interface Env {} record Step(Severity s) implements Env {} var v = new Step(Severity.LOW); | Step[s=LOW]
            Object first() { return new Job(new CronJob().getKind()); } record Job(String of) {} var v = first();            | Job[of=CronJob]
            import java.time.*\\nimport java.util.*;var v = List.of(Duration.ofHours(1), new Pod().getKind());                | [PT1H, Pod]
            import javax.sound.sampled.*; var v = Port.class.getName();                                                      | javax.sound.sampled.Port
            import javax.sound.sampled.Port; var v = Port.class.getName();                                                   | javax.sound.sampled.Port
            class Own { enum Severity {} } /* enum Severity */ var v = '"' + "enum Severity " + Severity.ERROR.name();       | "enum Severity ERROR
            var v = Instant.EPOCH.plus(Duration.ofSeconds(3));                                                               | 1970-01-01T00:00:03Z
            import module java.base; var v = Duration.ofSeconds(3) + new Pod().getKind();                                    | PT3SPod
            import module java.base\\nvar v = Condition.class.getPackageName() + " " + Proxy.class.getName();                 | java.util.concurrent.locks java.net.Proxy
            import module java.sql; var v = Node.class.getName();                                                            | org.w3c.dom.Node
            import io.fabric8.kubernetes.api.model.*; var v = Duration.class.getPackageName();                               | io.fabric8.kubernetes.api.model
            record Instant() {} var v = new Instant() + " " + LocalDate.EPOCH;                                               | Instant[] 1970-01-01
            # These compile only with an automatic import.
            import module java.base; var v = new Condition().getReason();                                                    | null
            String v; v = new Job().getKind(); record Job() {}                                                               | Job
            import io.fabric8.kubernetes.api.model.*; enum Step { A } var v = Step.A + Toleration.Effect.NO_EXECUTE.name();  | ANO_EXECUTE
            """)
    void aNameMeansWhatTheScriptSays(String script, String expected) throws Exception {
        assertThat(value(script)).isEqualTo(expected);
    }

    @Test
    void aFailingScriptRunsOnceAndReportsItsOwnError() {
        Path made = folder.resolve("once");

        assertThatThrownBy(() -> value("""
                import io.fabric8.kubernetes.api.model.*;
                Files.createFile(Path.of("%s"));
                var probe = Probe.http("app", "/");
                var v = typo;""".formatted(made)))
                .hasMessageContaining("own.jsh:4:9: error: cannot find symbol");
        assertThat(made).exists();
    }

    @Test
    void longStringsHideTheirContent() {
        String text = "enum Step \\\" { ".repeat(50_000);

        assertThat(ScriptNames.in("f(\"" + text + "\", \"\"\"\n\"" + text + "\"\"\"); /*" + text + "*/ enum Env {}")
                        .declared())
                .containsExactly("Env");
    }
}
