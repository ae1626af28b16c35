package dev.statefulstack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.script.Processes;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The build records the commit for {@code --version} only in the project's own clone, and succeeds everywhere. */
@Tag("exhaustive")
class BuildCommitTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "repository project, true",
        "repository clone; git -C clone worktree add -q ../project, true",
        "repository ., false",
        "repository project; path=/nonexistent, false",
        "git init -q project, false",
        "true, false"
    })
    void onlyTheProjectsOwnCommitIsRecorded(String setUp, boolean isKnown) throws Exception {
        String script = """
                unset "${!GIT_@}"
                export GIT_CONFIG_GLOBAL=/dev/null GIT_CEILING_DIRECTORIES=${PWD%%/*}
                repository() { git init -q "$1" && git -C "$1" -c user.name=a -c user.email=a@example.com commit -qm a --allow-empty; }
                %s
                mkdir -p project/src/main/{build,java/dev/statefulstack} && cd project
                touch src/main/build/statefulstack.jsh src/main/java/dev/statefulstack/StatefulStack.java
                echo outdated >commit.txt
                PATH=${path:-$PATH} "$1" -XX:TieredStopAtLevel=1 "$2" ./startup.jsh ./commit.txt
                """.formatted(setUp) + (isKnown ? "git rev-parse HEAD" : "");
        String program =
                Path.of("src/main/build/MakeResources.java").toAbsolutePath().toString();

        Processes.Result result = Processes.run(
                folder, Map.of(), List.of("bash", "-ec", script, "bash", Processes.tool("java"), program));

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(folder.resolve("project/commit.txt"))
                .content()
                .isEqualTo(isKnown ? result.out().substring(0, 8) : "");
    }
}
