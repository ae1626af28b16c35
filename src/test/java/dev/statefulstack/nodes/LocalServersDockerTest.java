package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.junit.EngineScenarios;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The JUnit extension on a real engine, with BusyBox as the server. {@code examples/orders} has Kafka and PostgreSQL. */
class LocalServersDockerTest {
    @AutoClose
    private static DockerEngine engine;

    @BeforeAll
    static void startEngine() throws IOException {
        engine = new DockerEngine();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "classLoadersShareTheServersAndTheExitRemovesEverything",
                "aServerThatExitsIsNamedWithItsLog",
                "aFailedJobIsNamedWithItsLog",
                "aTimeoutNamesWhatIsNotReady",
                "aMissingImageIsNamed"
            })
    void passes(String scenario, @TempDir Path temporary) {
        ProcessBuilder java = engine.command(List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                System.getProperty("java.class.path"),
                EngineScenarios.class.getName(),
                scenario));
        // The engine cannot pull Ryuk.
        java.environment().put("TESTCONTAINERS_RYUK_DISABLED", "true");

        var result = RealNodes.call(java, RealNodes.LONG);

        assertThat(result.exitCode()).as(result.err()).isZero();
    }
}
