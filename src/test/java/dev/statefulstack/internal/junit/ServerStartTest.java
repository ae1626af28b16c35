package dev.statefulstack.internal.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.compose.project.ComposeProject.ComposeRequest;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.Environments;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A script simulates the command {@code docker}. {@code LocalServersDockerTest} has a real engine. */
class ServerStartTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** It outlasts the test, because the JVM's exit runs the script. */
    private Path folder;

    /** Starts are shared in a JVM, so each test declares something else. */
    private final String topic = UUID.randomUUID().toString();

    private final List<String> reaped = new ArrayList<>();

    @BeforeEach
    void createFolder() throws IOException {
        folder = Files.createTempDirectory(Files.createDirectories(Path.of("target/simulated-docker")), "")
                .toAbsolutePath();
    }

    private ServerStart start(Map<String, String> secrets) {
        var events = StatefulStack.kafka("events").namespace("data").envFromSecret("LICENSE", "license", "key");
        var orders = StatefulStack.externalApplication("orders")
                .namespace("data")
                .springBoot()
                .uses(events, Grant.ownTopic(topic, 1));
        var environment = Environments.declared(Environment.only(events, orders));
        return new ServerStart(new ComposeRequest(environment, List.of(), secrets, true));
    }

    /** @param cases the branches of a shell's case statement over the arguments */
    private DockerEngine engine(String cases) throws IOException {
        Path program = Files.writeString(folder.resolve("docker"), """
                #!/bin/bash
                echo "$*" >> '%s/calls'
                for each; do case $each in --file=*) project=$(dirname "${each#*=}");; esac; done
                case "$*" in
                %s
                *Server.Version*) echo 28.5.2;;
                esac
                """.formatted(folder, cases));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        return new DockerEngine(
                program.toString(), URI.create("unix://" + folder.toUri().getRawPath() + "socket"), reaped::add);
    }

    private List<String> calls(String command) throws IOException {
        return Files.readAllLines(folder.resolve("calls")).stream()
                .filter(call -> call.contains(" " + command + " "))
                .toList();
    }

    @Test
    void equalDeclarationsStartOnceAndLogTheirFindingsOnce() throws IOException {
        DockerEngine engine = engine("");
        List<String> logged = new ArrayList<>();
        Logger logger = Logger.getLogger("dev.statefulstack.junit.LocalServers");
        Handler handler = new Handler() {
            @Override
            public void publish(LogRecord record) {
                logged.add(record.getMessage());
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        logger.addHandler(handler);
        List<Map<String, String>> all = IntStream.range(0, 4)
                .parallel()
                .mapToObj(_ -> start(Map.of()).once(() -> engine, TIMEOUT).properties())
                .toList();
        logger.removeHandler(handler);

        assertThat(all).containsOnly(all.getFirst());
        assertThat(all.getFirst().get("spring.kafka.bootstrap-servers"))
                .startsWith("localhost:")
                .isEqualTo(all.getFirst().get("EVENTS_ADDRESS"));
        assertThat(reaped).hasSize(1);
        assertThat(calls("up")).singleElement().asString().contains("--project-name=" + reaped.getFirst());
        assertThat(logged)
                .filteredOn(line -> line.contains("compose-secret-unknown"))
                .singleElement()
                .asString()
                .contains("LocalServers.secret(");
    }

    @Test
    void anotherSecretValueStartsOtherServers() throws IOException {
        DockerEngine engine = engine("");
        for (String value : List.of("first", "second", "first")) {
            start(Map.of("data/license/key", value)).once(() -> engine, TIMEOUT).checkStarted();
        }
        assertThat(calls("up")).hasSize(2);
    }

    @Test
    void aFailedStartIsRemovedAndNotRepeated() throws IOException {
        DockerEngine engine = engine("""
                *' up '*) exit 1;;
                *' ps '*) printf 'prepare_volumes|exited|0|\\nevents|running|0|healthy\\nevents-reconcile|exited|3|\\n';;
                *' logs '*) seq 100; echo "rejected x$(cat "$project/secrets/data/license/key")x";;""");
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(
                            start(Map.of("data/license/key", "open sesame")).once(() -> engine, TIMEOUT)::checkStarted)
                    .hasMessageStartingWith("the local servers did not start")
                    .hasMessageContaining("  events-reconcile exited with code 3. Its log ends with:\n    82\n")
                    .hasMessageContaining("    100\n    rejected x***x\n  fix: ");
        }
        assertThat(calls("up")).hasSize(1);
        assertThat(calls("down")).singleElement().asString().contains("--volumes");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            *'compose version') exit 1;;                             => the command docker compose is missing
            *Server.Version*) echo refused >&2; exit 1;;             => docker cannot reach the engine at .*: refused
            *Server.Version*) echo 24.0.9;;                          => version 24.0.9, which is too old.*Docker Engine 25 or later
            *' up '*) echo 'no such network' >&2; exit 1;;           => docker compose says:\\s+no such network
            *' up '*|*inspect*) exit 1;; *--images) echo a/b:1;;     => the engine lacks a/b:1.*docker pull
            *' up '*) sleep 60;; *' ps '*) echo 'events|running|0|starting';;  => not ready within 2 s\\s+events is not ready.*startTimeout
            *' up '*) sleep 60;; *inspect*) exit 1;; *--images) echo a/b:1;;   => still pulling a/b:1.*startTimeout
            *' up '*) echo "127.0.0.1:$(tail -n 2 $project/local.properties | sed -n '1s/.*=//p'): address already in use" >&2; exit 1;; => the port \\d+ of events is in use
            """)
    void aFailureSaysWhatToDo(String cases, String expected) throws IOException {
        DockerEngine engine = engine(cases);
        Duration timeout = cases.contains("sleep") ? Duration.ofSeconds(2) : TIMEOUT;
        assertThatThrownBy(start(Map.of()).once(() -> engine, timeout)::checkStarted)
                .hasMessageFindingMatch(expected)
                .hasMessageContaining("\n  fix: ");
    }

    @Test
    void onlySubpathsNeedVersion26() throws IOException {
        DockerEngine engine = engine("*Server.Version*) echo 25.0.6;;");
        engine.checkCanRun("services: {}");
        assertThatThrownBy(() -> engine.checkCanRun("volume:\n  subpath: cookie"))
                .hasMessageContaining("Docker Engine 26 or later");
    }

    @ParameterizedTest
    @CsvSource({
        "tcp://builder.invalid:2376, on builder.invalid is remote",
        "ssh://me@127.0.0.1.invalid, on 127.0.0.1.invalid is remote",
        "tcp://127.0.0.1:1,          the command docker cannot be run"
    })
    void theEngineMustBeLocalAndHaveAClient(URI address, String expected) {
        DockerEngine engine = new DockerEngine(folder.resolve("missing").toString(), address, reaped::add);
        assertThatThrownBy(() -> engine.checkCanRun("")).hasMessageContaining(expected);
    }
}
