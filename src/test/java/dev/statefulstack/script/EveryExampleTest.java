package dev.statefulstack.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.Yaml;

/** Documentation that cannot rot: each script of the examples gives manifests without a warning. */
class EveryExampleTest {
    static List<Path> scripts() throws IOException {
        return ExampleScripts.all();
    }

    static List<Path> sampleOfScripts() throws IOException {
        return Samples.of(scripts());
    }

    @ParameterizedTest
    @MethodSource("sampleOfScripts")
    void anExampleRunsWithoutAWarning(Path script) throws IOException {
        ExampleScripts.Result result = ExampleScripts.run(script);

        assertThat(result.err()).doesNotContain("error  ", "warning  ", "error:");
        assertThat(result.exitCode()).isZero();
        assertThat(new Yaml().loadAll(result.out()))
                .hasSizeGreaterThanOrEqualTo(3)
                .allSatisfy(document -> assertThat(document.toString()).contains("kind=", "apiVersion="));
        assertThat(Files.readString(script)).as("no example silences a rule").doesNotContain(".allow(");
    }

    /** The named systems have theirs by {@code EverySystemTest}. */
    @Test
    void otherSystemsHaveAnExample() throws IOException {
        assertThat(scripts().stream().map(script -> script.getFileName().toString()))
                .contains("my-app.jsh", "grpc-service.jsh");
    }
}
