package dev.statefulstack.internal.cli.project;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Main;
import dev.statefulstack.Samples;
import dev.statefulstack.internal.systems.catalog.Systems;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command {@code init}. That Maven builds what it writes, the page about the first five minutes proves. */
class NewProjectTest {
    @TempDir
    private Path temporary;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int init(String... arguments) {
        out.reset();
        err.reset();
        return Main.run(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                Stream.concat(Stream.of("init"), Stream.of(arguments)).toArray(String[]::new));
    }

    private String err() {
        return err.toString(StandardCharsets.UTF_8);
    }

    /** Everything below the folder of the test, so that nothing is left beside the project either. */
    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.walk(temporary)) {
            return files.filter(file -> !Files.isDirectory(file))
                    .map(file -> temporary.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    static Stream<Systems.Known> systems() {
        return Systems.WITH_STACKS.stream();
    }

    static List<Systems.Known> sampleOfSystems() {
        return Samples.of(systems().toList());
    }

    @ParameterizedTest
    @MethodSource("sampleOfSystems")
    void eachSystemHasAProjectWithItsManifests(Systems.Known system) throws IOException {
        Path folder = temporary.resolve("my platform");

        assertThat(init("--system", system.name(), "--name", "orders", folder.toString()))
                .as(err())
                .isZero();

        assertThat(folder.resolve(".gitattributes"))
                .content()
                .contains("*.programs.yaml linguist-generated gitlab-generated\n");
        assertThat(folder.resolve("manifests/production/orders.yaml"))
                .content()
                .doesNotContainPattern("(?<!settings)\\.sh: ");
        assertThat(files())
                .filteredOn(file -> !file.endsWith("/orders.programs.yaml"))
                .containsExactly(
                        "my platform/.gitattributes",
                        "my platform/.gitignore",
                        "my platform/.mvn/jvm.config",
                        "my platform/manifests/.statefulstack",
                        "my platform/manifests/production/orders.yaml",
                        "my platform/manifests/staging/orders.yaml",
                        "my platform/pom.xml",
                        "my platform/src/main/java/com/example/Platform.java");
        String image = system.newestImage();
        assertThat(folder.resolve("manifests/staging/orders.yaml"))
                .content()
                .contains("image: " + image + "\n", "namespace: staging\n");
        assertThat(Path.of("src/doc/reference/api.md"))
                .content()
                .as("the table of defaults, for a new default has to come here too")
                .contains("`" + system.defaultImage() + "`");
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("cd \"" + folder + "\"", "mvn verify");
        assertThat(err()).isEmpty();
    }

    /** The goal of Maven has no list of its own. */
    @Test
    void aWrongSystemIsAnsweredWithAll() {
        assertThat(init("--system", "mysql", temporary.toString())).isEqualTo(2);
        assertThat(err()).contains("kafka, cassandra, elasticsearch, zookeeper, etcd, rabbitmq, valkey, redis");
    }

    @Test
    void aFileThatIsThereIsNamedAndNothingIsWritten() throws IOException {
        Files.writeString(temporary.resolve("pom.xml"), "mine");
        Files.createDirectories(temporary.resolve("manifests"));
        Files.writeString(temporary.resolve("manifests/old.yaml"), "mine");

        assertThat(init(temporary.toString())).isEqualTo(2);

        assertThat(err()).startsWith(temporary + " already contains pom.xml, manifests");
        assertThat(files()).containsExactly("manifests/old.yaml", "pom.xml");
        assertThat(temporary.resolve("pom.xml")).hasContent("mine");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Events", "my_events", "-events", "1st", "events\").yaml(); //"})
    void aNameThatKubernetesRefusesIsRefused(String name) throws IOException {
        assertThat(init("--name", name, temporary.toString())).isEqualTo(2);

        assertThat(err())
                .startsWith("--name: Kubernetes rejects '" + name + "'")
                .doesNotContain("\tat ");
        assertThat(files()).isEmpty();
    }

    /** The names of pods and Services are longer than the cluster's. */
    @Test
    void aNameThatIsTooLongForTheSystemIsRefused() throws IOException {
        assertThat(init("--name", "e".repeat(60), temporary.toString())).isEqualTo(2);

        assertThat(err()).contains("error", "e".repeat(60));
        assertThat(files()).isEmpty();
    }

    @Test
    void aLinkToAFolderIsFollowedAndAFileIsRefused() throws IOException {
        Path folder = Files.createDirectory(temporary.resolve("folder"));
        Path link = Files.createSymbolicLink(temporary.resolve("link"), folder);
        assertThat(init(link.toString())).as(err()).isZero();
        assertThat(folder.resolve("pom.xml")).exists();

        Path file = Files.writeString(temporary.resolve("file"), "mine");
        assertThat(init(file.toString())).isEqualTo(2);
        assertThat(err()).startsWith(file + " is not a folder");
        assertThat(file).hasContent("mine");

        Path nowhere = Files.createSymbolicLink(temporary.resolve("nowhere"), temporary.resolve("missing"));
        assertThat(init(nowhere.toString())).isEqualTo(2);
        assertThat(err()).startsWith(nowhere + " is not a folder");
    }

    @Test
    void anUnsetVariableIsNotTheCurrentFolder() {
        assertThat(init("")).isEqualTo(2);
        assertThat(err()).startsWith("FOLDER: the name is empty");
    }
}
