package dev.statefulstack.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SentinelProbeTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "echo PONG, exit 0, true",
        "exit 124, exit 0, false",
        "exit 141, exit 0, true",
        "echo Connection refused; exit 1, exit 0, false",
        "echo SSL_connect failed: certificate verify failed; exit 1, exit 0, false",
        "echo ERR max number of clients reached; exit 1, exit 0, true",
        "echo SSL_connect failed: Connection reset by peer; exit 1, exit 0, true",
        "exit 124, exit 2, true",
        "echo PONG, exit 2, true"
    })
    void aSentinelThatDoesNotAnswerIsRestartedOnlyWhileDnsWorks(String sentinel, String dns, boolean isAlive)
            throws Exception {
        Files.writeString(
                folder.resolve("responds.sh"),
                Template.load("valkey/responds.sh").fill("cli", "valkey-cli"));
        program("valkey-cli", sentinel);
        program("getent", dns);
        ProcessBuilder probe = new ProcessBuilder(
                "sh", "-c", Template.load("valkey/sentinel-alive.sh").fill("folder", folder + "/"));
        probe.environment().put("SELF", "cache-sentinel-0.cache-sentinel-headless");
        probe.environment().merge("PATH", folder.toString(), (path, fakes) -> fakes + ":" + path);

        assertThat(Processes.run(probe).exitCode() == 0).isEqualTo(isAlive);
    }

    private void program(String name, String body) throws IOException {
        Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + body + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
