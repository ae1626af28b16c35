package dev.statefulstack.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.script.ExampleScripts;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The archive to download, unpacked. It has every class that the library has, so it writes the same manifests, and its start
 * script says what is wrong with the Java at hand.
 */
class PackedCommandTest {
    private static final Path PROJECT = Path.of("").toAbsolutePath();

    @TempDir
    private static Path folder;

    private static Path unpacked;

    @BeforeAll
    static void unpack() throws Exception {
        Path archive = only(Path.of("target"), "-bin.tar.gz").toAbsolutePath();
        Path here = Files.createDirectory(folder.resolve("unpacked"));
        assertThat(Processes.run(here, Map.of(), List.of("tar", "xzf", archive.toString()))
                        .exitCode())
                .isZero();
        unpacked = only(here, "");
    }

    private static Path only(Path parent, String end) throws IOException {
        try (Stream<Path> files = Files.list(parent)) {
            List<Path> found =
                    files.filter(file -> file.toString().endsWith(end)).toList();
            assertThat(found).as("%s/*%s", parent, end).hasSize(1);
            return found.getFirst();
        }
    }

    private static Processes.Result statefulstack(Path javaHome, String... arguments) throws Exception {
        List<String> command =
                new ArrayList<>(List.of(unpacked.resolve("bin/statefulstack").toString()));
        command.addAll(List.of(arguments));
        return Processes.run(folder, Map.of("JAVA_HOME", javaHome.toString(), "STATEFULSTACK_CACHE", "off"), command);
    }

    /** One process runs them all, with the classes that the archive has. */
    @Test
    @Tag("exhaustive")
    void everyExampleAndEveryPageRuns() throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Processes.tool("java"),
                "-cp",
                only(unpacked.resolve("lib"), ".jar").toString(),
                Files.writeString(folder.resolve("RunAll.java"), """
                        class RunAll {
                            public static void main(String[] scripts) {
                                for (String script : scripts) {
                                    int exitCode = dev.statefulstack.Main.run(System.out, System.err, "run", script);
                                    System.out.println("=== " + exitCode + " " + script);
                                }
                            }
                        }
                        """).toString()));
        int options = command.size();
        for (Path example : ExampleScripts.all()) {
            command.add(example.toString());
        }
        for (Page page : Page.all()) {
            if (page.hasStatements()) {
                Path script = folder.resolve(page.toString().replace('/', '-').replace(".md", ".jsh"));
                command.add(Files.writeString(script, page.script(folder, "System.out.println($1.yaml());"))
                        .toString());
            }
        }

        Processes.Result result = Processes.run(PROJECT, Map.of("STATEFULSTACK_CACHE", "off"), command);

        List<String> ends =
                result.out().lines().filter(line -> line.startsWith("=== ")).toList();
        assertThat(ends).as(result.err()).hasSize(command.size() - options).allMatch(line -> line.startsWith("=== 0 "));
        // What a script prints itself goes to standard error.
        assertThat(result.out()).contains("\nkind: StatefulSet", "\nkind: ServiceMonitor");
        assertThat(result.err()).contains("\nkind: Certificate");
    }

    @Test
    @Tag("exhaustive")
    void theSingleFileProgramNeedsThisJarAlone() throws Exception {
        Path jar = only(unpacked.resolve("lib"), ".jar");

        Processes.Result result = Processes.run(
                PROJECT, Map.of(), List.of(Processes.tool("java"), "-cp", jar.toString(), "examples/Kafka.java"));

        assertThat(result.err())
                .startsWith("info  server-without-authentication")
                .hasLineCount(5);
        assertThat(result.out())
                .isEqualTo(StatefulStack.kafka("kafka")
                        .namespace("production")
                        .replicas(3)
                        .yaml());
    }

    @Test
    void theTrimmedBouncyCastleSignsCertificates() throws Exception {
        Files.writeString(
                folder.resolve("tls.yaml"),
                StatefulStack.kafka("kafka").namespace("shop").tls("kafka-tls").yaml());

        Processes.Result result =
                statefulstack(Path.of(System.getProperty("java.home")), "secrets", "--print", "--offline", "tls.yaml");

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.out()).contains("name: kafka-ca", "name: kafka-tls");
    }

    /** The launcher hides its output, so a failure would only show as a slower start. */
    @Test
    @Tag("exhaustive")
    void theScriptForTheClassArchiveGeneratesAndLints() throws Exception {
        Processes.Result result = statefulstack(
                Path.of(System.getProperty("java.home")),
                "run",
                unpacked.resolve("lib/first-start.jsh").toString());

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.err()).contains("[pdb-blocks-all-drains]", "kafka-0 does not answer");
    }

    @ParameterizedTest
    @CsvSource({"-Dunrelated=1, Using Serial", "-XX:+UseParallelGC, Using Parallel"})
    @Tag("exhaustive")
    void lintUsesTheSerialCollectorUnlessTheUserChoosesOne(String option, String logged) throws Exception {
        Files.writeString(
                folder.resolve("etcd.yaml"),
                StatefulStack.etcd("etcd").namespace("shop").yaml());

        Processes.Result result = Processes.run(
                folder,
                Map.of("JAVA_TOOL_OPTIONS", option + " -Xlog:gc", "STATEFULSTACK_CACHE", "off"),
                List.of(unpacked.resolve("bin/statefulstack").toString(), "lint", "etcd.yaml"));

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.out()).contains(logged, "0 errors");
    }

    @Test
    void theVersionNamesTheCommitThatTheBuildRecorded() throws Exception {
        String commit = Files.readString(Path.of("target/commit.txt"));
        String version = unpacked.getFileName().toString().replace("statefulstack-", "statefulstack ");

        Processes.Result result = statefulstack(Path.of(System.getProperty("java.home")), "--version");

        assertThat(result.out()).isEqualTo(version + (commit.isEmpty() ? "" : " (commit " + commit + ")") + "\n");
    }

    @Test
    void aJavaHomeWithoutJavaIsNamed() throws Exception {
        Processes.Result result = statefulstack(folder.resolve("nowhere"), "--version");

        assertThat(result.err())
                .isEqualTo("statefulstack: JAVA_HOME is " + folder.resolve("nowhere")
                        + ", which has no bin/java. Set it to the directory of Java 17 or newer, or unset it.\n");
        assertThat(result.exitCode()).isEqualTo(2);
    }

    @Test
    void anOldJavaIsNamedWithItsVersion() throws Exception {
        Path told = java("told", "exit 1");
        Files.writeString(told.resolve("release"), "IMPLEMENTOR=\"Debian\"\nJAVA_VERSION=\"11.0.25\"\n");
        // Some packages of Java 8 have no such file.
        Path asked = java("asked", "echo 'openjdk version \"1.8.0_432\"' >&2");

        assertThat(statefulstack(told, "--version")).isEqualTo(tooOld(told, "11.0.25"));
        assertThat(statefulstack(asked, "--version")).isEqualTo(tooOld(asked, "1.8.0_432"));
    }

    private static Path java(String name, String text) throws IOException {
        Path home = folder.resolve(name);
        Path java = Files.createDirectories(home.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
        return home;
    }

    private static Processes.Result tooOld(Path home, String version) {
        return new Processes.Result(
                2,
                "",
                "statefulstack: " + home.resolve("bin/java") + " is Java " + version
                        + ", but Java 17 or newer is needed. Install it, or set JAVA_HOME to its directory.\n");
    }
}
