package dev.statefulstack.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.script.Processes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Runs the scripts in {@code examples/ci} that post the plan, with mocks of {@code gh} and {@code curl}. */
class CiCommentTest {
    private static final String MARK = "<!-- statefulstack plan -->\n";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "github-actions.yml, --paginate",
        "github-actions.yml, PATCH",
        "gitlab-ci.yml, per_page",
        "gitlab-ci.yml, PUT"
    })
    void aFailedCallFailsTheJob(String file, String failing) throws Exception {
        writePlan();
        assertThat(post(file, failing, false).exitCode()).isEqualTo(22);
        assertThat(folder.resolve("posted")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"github-actions.yml", "gitlab-ci.yml"})
    void theCommentNamesItsCommit(String file) throws Exception {
        writePlan();
        assertThat(post(file, "none", false).exitCode()).isZero();
        assertThat(folder.resolve("posted")).hasContent(MARK + "the plan\n\nFor commit abc123.\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"github-actions.yml", "gitlab-ci.yml"})
    void aMissingPlanReplacesThePreviousOne(String file) throws Exception {
        assertThat(post(file, "none", false).exitCode()).isZero();
        assertThat(folder.resolve("posted"))
                .content()
                .startsWith(MARK + "**There is no plan")
                .contains("abc123");
    }

    @Test
    void aForkGetsTheSummary() throws Exception {
        writePlan();
        Processes.Result result = post("github-actions.yml", "api", true);
        assertThat(result.exitCode()).isZero();
        assertThat(result.out()).startsWith("::notice::");
        assertThat(folder.resolve("summary")).content().contains("the plan");
    }

    private void writePlan() throws Exception {
        Files.writeString(Files.createDirectory(folder.resolve("target")).resolve("plan.md"), MARK + "the plan\n");
    }

    /** There is an old comment, and a call with the failing word exits with code 22. */
    private Processes.Result post(String file, String failing, boolean isFork) throws Exception {
        Path programs = Files.createDirectory(folder.resolve("programs"));
        for (String name : List.of("gh", "curl", "apk")) {
            Path program = Files.writeString(programs.resolve(name), """
                    #!/usr/bin/env bash
                    case $* in
                      *"$FAILING"*) exit 22 ;;
                      *--paginate*) echo 7 ;;
                      *per_page*) echo '[{"id": 7, "body": "<!-- statefulstack plan -->"}]' ;;
                      *PATCH*/comments/7* | *PUT*/notes/7) cp target/plan.md posted ;;
                    esac
                    """);
            Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        Map<String, String> variables = Map.of(
                "PATH",
                programs + ":" + System.getenv("PATH"),
                "FAILING",
                failing,
                "IS_FORK",
                String.valueOf(isFork),
                "GITHUB_STEP_SUMMARY",
                "summary",
                "COMMIT",
                "abc123",
                "CI_COMMIT_SHA",
                "abc123");
        return Processes.run(folder, variables, List.of("bash", "-ec", script(file)));
    }

    private static String script(String file) throws Exception {
        Object yaml =
                new Load(LoadSettings.builder().build()).loadFromString(Files.readString(Path.of("examples/ci", file)));
        if (file.startsWith("github")) {
            return field(((List<?>) field(yaml, "jobs", "plan", "steps")).getLast(), "run")
                    .toString();
        }
        List<?> lines = (List<?>) field(yaml, "comment", "script");
        return String.join("\n", lines.stream().map(Object::toString).toList());
    }

    private static Object field(Object yaml, String... path) {
        Object value = yaml;
        for (String key : path) {
            value = ((Map<?, ?>) value).get(key);
        }
        return value;
    }
}
