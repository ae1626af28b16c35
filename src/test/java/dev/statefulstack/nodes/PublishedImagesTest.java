package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.systems.catalog.Systems;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The workflow for published images cannot pass without tests or images. Small scripts simulate Maven and Docker. */
class PublishedImagesTest {
    @TempDir
    Path checkout;

    @Test
    void eachSystemHasAJobAndATaggedTest() throws IOException {
        // Connect runs Kafka's image, but Kafka's tests start no worker.
        List<String> systems = Stream.concat(
                        Systems.WITH_STACKS.stream()
                                .map(system -> system.servers().name()),
                        Stream.of("connect"))
                .distinct()
                .sorted()
                .toList();
        assertThat(Path.of(".github/workflows/published-images.yml"))
                .content()
                .contains("system: " + systems, "needs: tags");
        List<String> tagged = new ArrayList<>();
        try (var tests =
                Files.newDirectoryStream(Path.of("src/test/java/dev/statefulstack/nodes"), "*NodesTest.java")) {
            for (Path test : tests) {
                Pattern.compile("@Tag\\(\"published-(.*)\"\\)")
                        .matcher(Files.readString(test))
                        .results()
                        .forEach(tag -> tagged.add(tag.group(1)));
            }
        }
        assertThat(tagged).hasSameElementsAs(systems);
    }

    @ParameterizedTest
    @CsvSource({
        "<testcase name/>, 0, -Dcluster.tags=published-etcd",
        "'', 1, no test has run",
        "<testsuite/>, 1, no test has run",
        "<testcase name><skipped/></testcase>, 1, a test was skipped"
    })
    void onlyATestThatHasRunPasses(String report, int exitCode, String message) throws Exception {
        write("target/surefire-reports/TEST-EarlierNodesTest.xml", "<testcase name/>");
        write(
                "bin/mvn",
                "echo \"$@\"\n"
                        + (report.isEmpty()
                                ? ""
                                : "echo '" + report + "' >target/surefire-reports/TEST-EtcdNodesTest.xml"));
        assertThat(run(exitCode, "src/nodes/published.sh", "etcd kubeconfig")).contains(message);
    }

    @ParameterizedTest
    @CsvSource({"a:1 b:1, 0, pulled b:1", "a:gone b:gone c:1, 1, cannot pull b:gone", "'', 1, no image"})
    void everyImageMustExist(String images, int exitCode, String message) throws Exception {
        write("src/release/versions.sh", "echo " + images);
        write("bin/docker", "case $* in pull*gone) exit 1 ;; pull*) echo pulled $3 ;; esac");
        assertThat(run(exitCode, "src/release/pull.sh", "")).contains(message);
    }

    private void write(String name, String text) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
    }

    private String run(int exitCode, String script, String arguments) throws Exception {
        write(script, Files.readString(Path.of(script)));
        Process shell = new ProcessBuilder("bash", "-c", "PATH=$PWD/bin:$PATH bash " + script + " " + arguments)
                .directory(checkout.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }
}
