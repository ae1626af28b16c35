package dev.statefulstack.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.script.ExampleScripts;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The archive to download, unpacked. It has every class that the library has, so it writes the same manifests, and its start
 * script says what is wrong with the Java at hand.
 */
class PackedCommandTest {
    private static final Path PROJECT = Path.of("").toAbsolutePath();

    private static final String JAVA_HOME = System.getProperty("java.home");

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
    void theScriptForTheClassArchiveRunsEachCommand(@TempDir Path output) throws Exception {
        Path training = unpacked.resolve("lib/training");
        String properties = "-Dtraining.scripts=" + training.resolve("scripts") + " -Dtraining.output=" + output;

        Processes.Result result = Processes.run(
                folder,
                Map.of("JAVA_HOME", JAVA_HOME, "JAVA_TOOL_OPTIONS", properties, "STATEFULSTACK_CACHE", "off"),
                List.of(
                        unpacked.resolve("bin/statefulstack").toString(),
                        "run",
                        training.resolve("commands.jsh").toString()));

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.err()).contains("[pdb-blocks-all-drains]", "kafka-0 does not answer");
        assertThat(result.err().lines().filter(line -> line.matches("[a-z]+ exits with code \\d")))
                .as(result.err())
                .containsExactly(
                        "generate exits with code 0",
                        "check exits with code 0",
                        "lint exits with code 0",
                        "plan exits with code 0",
                        "plan exits with code 0",
                        "generate exits with code 0",
                        "lint exits with code 1",
                        "status exits with code 0");
    }

    @ParameterizedTest
    @CsvSource({
        "-Dunrelated=1, Using Serial",
        "-XX:+UseParallelGC, Using Parallel",
        "-XX:MaxHeapSize=64m, Heap Max Capacity: 64M"
    })
    @Tag("exhaustive")
    void theCollectorIsSerialUnlessTheUserSetsOneOrASize(String option, String logged) throws Exception {
        Files.writeString(
                folder.resolve("etcd.yaml"),
                StatefulStack.etcd("etcd").namespace("shop").yaml());

        Processes.Result result = Processes.run(
                folder,
                Map.of("JAVA_TOOL_OPTIONS", option + " -Xlog:gc,gc+init:stderr", "STATEFULSTACK_CACHE", "off"),
                List.of(unpacked.resolve("bin/statefulstack").toString(), "lint", "etcd.yaml"));

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.err()).contains(logged);
        assertThat(result.out()).contains("0 errors");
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
                        + ", which has no bin/java. Set it to the directory of Java 25 or newer, or unset it.\n");
        assertThat(result.exitCode()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"1.8, 1.8.0_432", "24, 24.0.2"})
    void anOldJavaIsNamedWithItsVersion(String specification, String version) throws Exception {
        Path program = Files.writeString(folder.resolve("Old.java"), """
                void main(String[] versions) {
                    System.setProperty("java.specification.version", versions[0]);
                    System.setProperty("java.version", versions[1]);
                    dev.statefulstack.Launcher.main(new String[] {"--version"});
                }
                """);
        String jar = only(unpacked.resolve("lib"), ".jar").toString();

        Processes.Result result = Processes.run(
                folder,
                Map.of(),
                List.of(Processes.tool("java"), "-cp", jar, program.toString(), specification, version));

        assertThat(result)
                .isEqualTo(
                        new Processes.Result(
                                2,
                                "",
                                "statefulstack: " + JAVA_HOME + " has Java " + version
                                        + ", but Java 25 or newer is needed. Install it, and set JAVA_HOME and PATH to use it.\n"));
    }

    @Test
    void java8CanLoadTheMainClass() throws IOException {
        try (JarFile jar = new JarFile(only(unpacked.resolve("lib"), ".jar").toFile())) {
            String main = jar.getManifest().getMainAttributes().getValue("Main-Class");
            byte[] bytes = jar.getInputStream(jar.getEntry(main.replace('.', '/') + ".class"))
                    .readAllBytes();

            assertThat(ClassFile.of().parse(bytes).majorVersion()).isEqualTo(ClassFile.JAVA_8_VERSION);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            JAVA_TOOL_OPTIONS | -Xlog:gc                  | Picked up
            _JAVA_OPTIONS     | -Xlog:gc                  | Picked up
            JDK_JAVA_OPTIONS  | -verbose:class            | Picked up
            JDK_JAVA_OPTIONS  | -Xlog:gc:stderr           | [gc] Using
            JDK_JAVA_OPTIONS  | -verbose:gc               | [gc] Using
            JAVA_TOOL_OPTIONS | -XX:+PrintGCDetails       | Heap Max Capacity
            JAVA_TOOL_OPTIONS | -Xlog:gc+jit+cds          | No tag set matches
            JAVA_TOOL_OPTIONS | -XX:+PrintFlagsFinal      | [Global flags]
            JAVA_TOOL_OPTIONS | -XX:+UseSerialGC -Xmx64m -Xmn128m | [warning][gc,ergo]
            """)
    @Tag("exhaustive")
    void theJvmWritesNothingToStandardOutput(String variable, String options, String err) throws Exception {
        Processes.Result result = version(Map.of(variable, options));

        assertThat(result.out()).startsWith("statefulstack ").hasLineCount(1);
        assertThat(result.err()).contains(err);
    }

    @ParameterizedTest
    @CsvSource({"-Xlog:gc:file=new.log, new.log", "-verbose:gc -Xloggc:old.log, old.log"})
    @Tag("exhaustive")
    void theJvmStillWritesToLogFiles(String options, String file) throws Exception {
        assertThat(version(Map.of("JAVA_TOOL_OPTIONS", options)).out()).hasLineCount(1);
        assertThat(folder.resolve(file)).content().contains("[gc] Using");
    }

    private static Processes.Result version(Map<String, String> variables) throws Exception {
        Map<String, String> environment = new HashMap<>(Map.of("JAVA_HOME", JAVA_HOME, "STATEFULSTACK_CACHE", "off"));
        environment.putAll(variables);
        return shell(folder, environment, "'" + unpacked.resolve("bin/statefulstack") + "' --version");
    }

    /** Returns after the launcher's background jobs too, because they inherit the pipe as descriptor 3. */
    private static Processes.Result shell(Path directory, Map<String, String> environment, String script)
            throws Exception {
        return Processes.run(directory, environment, List.of("sh", "-c", "{ " + script + "\n} 3>&1 | cat"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Dunrelated=1", "-XX:-UseCompactObjectHeaders"})
    @Tag("exhaustive")
    void theJvmUsesTheClassArchiveAndDeletesACorruptOne(String option, @TempDir Path cache) throws Exception {
        Map<String, String> environment = Map.of(
                "STATEFULSTACK_CACHE", cache.toString(), "JAVA_TOOL_OPTIONS", option + " -Xlog:class+load:stderr");
        String version = version(environment).out();

        assertThat(version(environment).err())
                .contains("dev.statefulstack.Main source: shared objects file")
                .contains("picocli.CommandLine source: shared objects file");

        Path archive = only(only(cache.resolve("classes"), ""), "java.jsa");
        Files.delete(archive);
        Files.writeString(archive, "corrupt");

        assertThat(version(environment).out()).isEqualTo(version).hasLineCount(1);
        assertThat(archive).doesNotExist();
    }

    /**
     * Runs shell commands beside a copy of the start script, with a mock Java. {@code run} prints whether Java got an archive,
     * and waits for the build. The file {@code builds} has a line for each build, and the file {@code broken} makes it fail.
     */
    private static String withMockJava(Path directory, String commands) throws Exception {
        Processes.Result result = shell(
                directory,
                Map.of("JAVA_HOME", "jdk", "STATEFULSTACK_CACHE", "cache", "UNPACKED", unpacked.toString()),
                """
                mkdir -p app/lib jdk/bin && cp -R "$UNPACKED/bin" app && touch builds
                jar=app/lib/statefulstack-1.jar
                echo one > $jar
                cat > jdk/bin/java << 'END'
                #!/bin/sh
                case $* in
                  *-Xshare:dump*)
                    echo >> builds
                    [ ! -e broken ] || kill -9 $PPID
                    for word; do case $word in -XX:SharedArchiveFile=*) touch "${word#*=}" ;; esac; done ;;
                  *DumpLoadedClassList*)
                    for word; do case $word in -XX:DumpLoadedClassList=*) touch "${word#*=}" ;; esac; done ;;
                  *SharedArchiveFile*) printf 'warm ' ;;
                  *) printf 'cold ' ;;
                esac
                END
                chmod +x jdk/bin/java
                run() { "${1:-app}/bin/statefulstack" 3>&1 | cat; }
                """ + commands + "\necho $(wc -l < builds)");
        assertThat(result.err()).isEmpty();
        return result.out().strip();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true                                                                | warm warm 1
            echo other > $jar                                                   | cold warm 2
            touch -t 200101010000 $jar                                          | cold warm 2
            echo two > new && touch -r $jar new && mv new $jar                  | cold warm 2
            echo >> jdk/bin/java                                                | cold warm 2
            cp -Rp jdk other && JAVA_HOME=other                                 | cold warm 2
            cp -Rp app copy && run copy && run copy                             | cold warm warm warm 2
            export JDK_JAVA_OPTIONS=-XX:+UseCompactObjectHeaders                | cold warm 2
            export JDK_JAVA_OPTIONS=-XX:-UseCompactObjectHeaders                | cold warm 2
            export JAVA_TOOL_OPTIONS=-Xmx40g                                    | cold warm 2
            export JAVA_TOOL_OPTIONS='-Xmx4g -Dunrelated=*'                     | warm warm 1
            export JAVA_TOOL_OPTIONS=-XX:AOTCache=own.aot                       | cold cold 1
            STATEFULSTACK_CACHE=off                                             | cold cold 1
            STATEFULSTACK_CACHE=builds/unwritable                               | cold cold 1
            """)
    void theClassArchiveFollowsTheJarAndTheJvm(String change, String runs, @TempDir Path directory) throws Exception {
        assertThat(withMockJava(directory, "run; " + change + "; run; run")).isEqualTo("cold " + runs);
    }

    @Test
    void concurrentCallsStartOneBuild(@TempDir Path directory) throws Exception {
        assertThat(withMockJava(directory, "for _ in 1 2 3 4 5 6 7 8 9 10 11; do run & done; wait; run"))
                .endsWith("warm 1");
    }

    @Test
    void aKilledBuildIsRetriedOnlyAfterItsLockExpires(@TempDir Path directory) throws Exception {
        assertThat(withMockJava(directory, """
                touch broken; run; rm broken; run
                for lock in cache/classes/*/build.*; do
                  touch -t 200101010000 "$lock" && mv "$lock" "${lock%.*}.2001010100"
                done
                run; run""")).isEqualTo("cold cold cold warm 2");
        assertThat(only(directory.resolve("cache/classes"), "").resolve("build.2001010100"))
                .doesNotExist();
    }

    @Test
    void onlyOldArchivesAreEvicted(@TempDir Path directory) throws Exception {
        assertThat(withMockJava(directory, """
                mkdir -p cache/classes/unrelated
                for _ in 1 2 3 4 5 6; do echo >> $jar; run; done
                run""")).endsWith("cold warm 6");
        assertThat(directory.resolve("cache/classes").toFile().list())
                .hasSize(5)
                .contains("unrelated");
    }
}
