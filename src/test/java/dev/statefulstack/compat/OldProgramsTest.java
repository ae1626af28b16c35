package dev.statefulstack.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Main;
import dev.statefulstack.stack.AnyStack;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Programs, scripts and command lines that were written against older versions still do what they did.
 *
 * <p>They are in {@code src/test/compat/<commit>}, and nobody edits them: where one fails, the library has broken what a user
 * has. The only question is whether they compile, run and give manifests; findings may change. From 9945a91 on,
 * a folder has only what was new in its commit.
 */
@Tag("exhaustive")
class OldProgramsTest {
    private static final Path OLD = Path.of("src/test/compat");

    /** How a text of a command line ends that names the file with its answer of then. */
    private static final String ANSWER = " > ";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"c81d2de, 90", "57a3b75, 90", "9c5050a, 90", "9945a91, 40", "6c90cb7, 15", "913f752, 19"})
    void programsCompileAndGiveManifests(String commit, int fewestStacks) throws Exception {
        Path classes = compile(files(OLD.resolve(commit).resolve("programs"), ".java"));
        List<String> failed = new ArrayList<>();
        int stacks = 0;
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            for (Path file : files(OLD.resolve(commit).resolve("programs"), "Stacks.java")) {
                String name = file.getFileName().toString().replace(".java", "");
                Class<?> program = loader.loadClass("programs." + name);
                Method cases = program.getMethod("cases");
                Object made = program.getDeclaredConstructor().newInstance();
                for (Map.Entry<?, ?> stack : ((Map<?, ?>) cases.invoke(made)).entrySet()) {
                    stacks++;
                    try {
                        assertThat(((AnyStack) stack.getValue()).yaml()).contains("\nkind: ");
                    } catch (RuntimeException e) {
                        failed.add(name + " " + stack.getKey() + ": " + e.getMessage());
                    }
                }
            }
        }
        assertThat(failed).isEmpty();
        assertThat(stacks).isGreaterThan(fewestStacks);
    }

    /** A script that several commits have runs once. Those in {@code invalid} have an error, for command lines that need one. */
    @Test
    void scriptsGiveManifests() throws IOException {
        Set<String> scripts = new LinkedHashSet<>();
        for (Path script : files(OLD, ".jsh")) {
            if (!script.getParent().endsWith("invalid")) {
                scripts.add(Files.readString(script));
            }
        }
        List<String> failed = new ArrayList<>();
        for (String script : scripts) {
            String text = script.replace("Path.of(\"", "Path.of(\"" + folder + "/");
            Result result = run(
                    "run", Files.writeString(folder.resolve("old.jsh"), text).toString());
            if (result.exitCode() != 0 || !result.out().contains("\nkind: ")) {
                failed.add(script + "\n" + result.err());
            }
        }
        assertThat(failed).isEmpty();
        assertThat(scripts).hasSizeGreaterThan(30);
    }

    /** The provider is compiled, {@code check} reads the folder as it was written then, and {@code generate} goes on with it. */
    @ParameterizedTest
    @ValueSource(strings = {"c81d2de", "57a3b75", "9c5050a", "9945a91", "6c90cb7"})
    void aRepositoryGoesOn(String commit) throws IOException {
        Path repository = copy(OLD.resolve(commit).resolve("platform-repo"));
        Path classes = compile(files(repository.resolve("src/main/java"), ".java"));
        Path manifests = repository.resolve("manifests");
        List<String> options = List.of(
                "--classes",
                classes.toString(),
                "--output",
                manifests.toString(),
                "--kustomization",
                "--owner",
                "com.example:platform");
        String index = Files.readString(manifests.resolve(".statefulstack"));
        Set<String> before = names(manifests);

        Result generated = run(words("generate", options));

        assertThat(generated.exitCode()).as(generated.err()).isZero();
        assertThat(names(manifests)).isEqualTo(before);
        assertThat(manifests.resolve(".statefulstack")).hasContent(index);
        assertThat(run(words("check", options)).exitCode()).isZero();
    }

    /** Each has the exit code and, as JSON, at least the fields that it had. */
    @ParameterizedTest
    @ValueSource(strings = {"c81d2de", "57a3b75", "9c5050a", "9945a91", "6c90cb7", "913f752"})
    void commandLinesGiveTheSameAnswers(String commit) throws IOException {
        Path copy = copy(OLD.resolve(commit));
        List<String> failed = new ArrayList<>();
        for (String line : Files.readAllLines(copy.resolve("commands.txt"))) {
            if (line.startsWith("#")) {
                continue;
            }
            int answer = line.indexOf(ANSWER);
            String command = answer < 0 ? line : line.substring(0, answer);
            List<String> words = new ArrayList<>(List.of(command.split(" ")));
            int exitCode = Integer.parseInt(words.removeFirst());
            words.replaceAll(word -> word.replace("./", copy + "/"));
            Result result = run(words.toArray(String[]::new));
            if (result.exitCode() != exitCode) {
                failed.add(line + "\nends with " + result.exitCode() + "\n" + result.err());
            } else if (answer >= 0) {
                Path then = copy.resolve(line.substring(answer + ANSWER.length()));
                Set<String> lost = JsonFields.of(Files.readString(then));
                lost.removeAll(JsonFields.of(result.out()));
                if (!lost.isEmpty()) {
                    failed.add(line + "\nlacks " + lost);
                }
            }
        }
        assertThat(failed).isEmpty();
    }

    private static String[] words(String command, List<String> options) {
        return Stream.concat(Stream.of(command), options.stream()).toArray(String[]::new);
    }

    private Path compile(List<Path> sources) throws IOException {
        Path classes = Files.createDirectories(folder.resolve("classes"));
        List<String> arguments = new ArrayList<>(List.of(
                "-nowarn", "-proc:none", "-cp", System.getProperty("java.class.path"), "-d", classes.toString()));
        sources.forEach(source -> arguments.add(source.toString()));
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        int exitCode = ToolProvider.getSystemJavaCompiler().run(null, said, said, arguments.toArray(String[]::new));
        assertThat(exitCode).as(said.toString(StandardCharsets.UTF_8)).isZero();
        return classes;
    }

    private Path copy(Path from) throws IOException {
        Path to = folder.resolve(from.getFileName());
        for (Path file : files(from, "")) {
            Path copy = to.resolve(from.relativize(file));
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy);
        }
        return to;
    }

    private static Set<String> names(Path folder) throws IOException {
        Set<String> names = new TreeSet<>();
        files(folder, "").forEach(file -> names.add(folder.relativize(file).toString()));
        return names;
    }

    private static List<Path> files(Path folder, String end) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> file.toString().endsWith(end))
                    .sorted()
                    .toList();
        }
    }

    private record Result(int exitCode, String out, String err) {}

    private static Result run(String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = Main.run(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                words);
        return new Result(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
