package dev.statefulstack.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.script.Processes;
import dev.statefulstack.stack.Environment;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The cases of {@code LocalServersDockerTest}. They need a JVM beside the engine. */
public final class EngineScenarios {
    /** Runs the method that the argument names. */
    public static void main(String[] arguments) throws Exception {
        EngineScenarios.class.getDeclaredMethod(arguments[0]).invoke(new EngineScenarios());
    }

    private static CustomStack server(String name, String script) {
        return StatefulStack.of(name)
                .namespace("test")
                .image("busybox:1.37.0-musl")
                .user(1000)
                .port("app", 7000)
                .readiness(Probe.tcp("app"))
                .envFromSecret("LICENSE", "license", "key")
                .command("sh", "-c", script);
    }

    private static CustomStack echo(String name) {
        return server(name, "exec nc -ll -p 7000 -e printenv LICENSE");
    }

    private static LocalServers of(CustomStack server) {
        var client =
                StatefulStack.externalApplication("client").namespace("test").uses(server);
        return LocalServers.of(Environment.only(server, client)).secret("test/license", "key", "open sesame");
    }

    /** Runs in other class loaders, and in another JVM. */
    public static final class Start implements Supplier<Object> {
        @Override
        public Object get() {
            return of(echo("shared")).variables();
        }

        public static void main(String[] args) throws Exception {
            Map<?, ?> variables = (Map<?, ?>) OtherLoader.call(Start.class, "none");
            assertThat(new Start().get()).isEqualTo(variables);
            try (Socket socket = new Socket(
                    (String) variables.get("SHARED_HOST"), Integer.parseInt((String) variables.get("SHARED_PORT")))) {
                assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                        .isEqualTo("open sesame\n");
            }
        }
    }

    void classLoadersShareTheServersAndTheExitRemovesEverything() throws Exception {
        Path temporary = Files.createTempDirectory("scenario");
        Processes.Result result = Processes.run(
                Path.of("."),
                Map.of(),
                List.of(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + temporary,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Start.class.getName()));

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.err()).containsOnlyOnce("Starting the local servers");
        assertThat(inDocker("project=" + result.err().replaceFirst("(?s).*Compose project (\\S+).*", "$1")))
                .isEmpty();
        try (var files = Files.list(temporary)) {
            assertThat(files.map(Path::toString)).noneMatch(file -> file.contains("/statefulstack-"));
        }
    }

    void aServerThatExitsIsNamedWithItsLog() throws Exception {
        assertFails(
                "broken",
                of(server("broken", "echo \"rejected $LICENSE\" >&2; exit 3")),
                "broken exited with code 3. Its log ends with:\n    rejected ***\n");
    }

    void aFailedJobIsNamedWithItsLog() throws Exception {
        assertFails(
                "seeded",
                of(echo("seeded").job("seed", "sh", "-c", "echo no such table; exit 4")),
                "seeded-seed ",
                "no such table");
    }

    void aTimeoutNamesWhatIsNotReady() throws Exception {
        assertFails(
                "slow",
                of(server("slow", "echo loading; sleep 600")).startTimeout(Duration.ofSeconds(30)),
                "not ready within 30 s\n  slow is not ready. Its log ends with:\n    loading\n");
    }

    void aMissingImageIsNamed() throws Exception {
        assertFails(
                "absent",
                of(echo("absent").image("registry.invalid/absent:1")),
                "the engine lacks registry.invalid/absent:1\n");
    }

    private static void assertFails(String server, LocalServers servers, String... parts) throws Exception {
        assertThatThrownBy(servers::variables).hasMessageContainingAll(parts);
        assertThat(inDocker("service=" + server)).isEmpty();
    }

    /** Returns the containers, volumes and networks with this label of Compose. Other tests may share the engine. */
    private static List<String> inDocker(String label) throws Exception {
        String list = "for kind in 'ps --all' 'volume ls' 'network ls'; do"
                + " docker $kind --quiet --filter label=com.docker.compose." + label + " || exit; done";
        Processes.Result result = Processes.run(Path.of("."), Map.of(), List.of("sh", "-c", list));
        assertThat(result.exitCode()).as(result.err()).isZero();
        return result.out().lines().sorted().toList();
    }
}
