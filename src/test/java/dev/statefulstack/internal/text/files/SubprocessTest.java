package dev.statefulstack.internal.text.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SubprocessTest {
    @TempDir
    Path folder;

    @Test
    void largeInputAndBothOutputsArriveWhole() throws Exception {
        String input = "é".repeat(1 << 20);

        Subprocess run = Subprocess.run(
                List.of("sh", "-c", "cat; echo \"$WORD\" >&2; exit 3"), Map.of("WORD", "done"), 600, input);

        assertThat(run.exitCode()).isEqualTo(3);
        assertThat(run.out()).isEqualTo(input.getBytes(StandardCharsets.UTF_8));
        assertThat(run.err()).isEqualTo("done");
    }

    @Test
    void theTimeoutEndsAProcessThatNeverReadsItsInput() {
        assertThatThrownBy(() -> Subprocess.run(List.of("sleep", "600"), 1, "x".repeat(1 << 20)))
                .isInstanceOf(TimeoutException.class);
    }

    @Test
    void aMissingProgramIsNamedWithoutItsArgumentsAndVariables() {
        List<String> command = List.of(folder.resolve("missing").toString(), "hunter2");

        assertThatThrownBy(() -> Subprocess.run(command, Map.of("PASSWORD", "hunter2"), 600, ""))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("missing", "No such file")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void theJvmKeepsItsSystemProperties() throws Exception {
        Subprocess.run(List.of("true"), 600, "");

        assertThat(System.getProperties())
                .doesNotContainKeys("jdk.lang.Process.allowAmbiguousCommands", "slf4j.internal.verbosity");
    }

    /** A credential plugin's browser outlives kubectl. In its own JVM, because no thread may keep that from exiting. */
    @Test
    @Tag("exhaustive")
    void aCommandEndsWhileAChildOfKubectlKeepsItsPipesOpen() throws Exception {
        // The JDK closes the pipes by itself if kubectl exits before they are read.
        Path kubectl = Files.writeString(folder.resolve("kubectl"), """
                #!/bin/sh
                if [ ! -f child ]; then
                  sleep 3600 &
                  echo $! > child
                  sleep 1
                fi
                echo 'error: You must be logged in to the server (Unauthorized)' >&2
                exit 1
                """);
        Files.setPosixFilePermissions(kubectl, PosixFilePermissions.fromString("rwx------"));
        // Returns from main, as a successful command does.
        Files.writeString(folder.resolve("Get.java"), """
                void main() {
                    dev.statefulstack.Main.run(System.out, System.err, "status", "-n", "shop");
                }
                """);

        Processes.Result result = Processes.run(
                folder,
                Map.of("PATH", folder + ":" + System.getenv("PATH")),
                List.of(Processes.tool("java"), "-cp", Processes.CLASS_PATH, "Get.java"));

        long child = Long.parseLong(Files.readString(folder.resolve("child")).strip());
        assertThat(ProcessHandle.of(child).map(ProcessHandle::destroy))
                .as("the child still ran")
                .contains(true);
        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.err()).contains("You must be logged in").doesNotContain("SLF4J", "timed out");
    }
}
