package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What protects a given cluster from the tests. A shell function simulates kubectl. */
class GivenClusterTest {
    @TempDir
    Path folder;

    @Test
    void theKubeconfigIsOneExistingFile() throws IOException {
        String list = Files.createFile(folder.resolve("a:b")).toString();
        for (String file :
                List.of("", folder.toString(), folder.resolve("missing").toString(), list)) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new GivenCluster(file))
                    .withMessageContaining("name one existing file");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "printf Active/nodes-test, 0, true",
        "printf Active/,           1, false",
        "printf Active/other,      1, false",
        "true,                     0, false",
        "return 7,                 7, false"
    })
    void onlyTheTestsOwnNamespaceIsDeleted(String answer, int exitCode, boolean isDeleted)
            throws IOException, InterruptedException {
        Path calls = Files.createFile(folder.resolve("calls"));
        String kubectl = """
                kubectl() {
                  case "$*" in
                    get*labels*) %s ;;
                    get*) printf Active ;;
                    *) echo "$*" >>calls ;;
                  esac
                }
                """.formatted(answer);
        Process shell = new ProcessBuilder("bash", "-e", "-c", kubectl + Namespace.DELETE_IF_LABELED)
                .directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();

        assertThat(shell.waitFor()).isEqualTo(exitCode);
        assertThat(Files.readString(calls).contains("delete")).isEqualTo(isDeleted);
    }
}
