package dev.statefulstack.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.lint.RulePairs;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Runs the commands of the files in {@code examples/ci} on a pull request that gives Kafka larger disks. */
@Tag("exhaustive")
class CiCommandsTest {
    @TempDir
    private static Path folder;

    private static Path repository;
    private static Shell shell;

    @BeforeAll
    static void openThePullRequest() throws Exception {
        shell = new Shell(folder.resolve("programs"));
        repository = Files.createDirectory(folder.resolve("repository"));
        run(0, Map.of(), "-ec", """
                cp -r "$PROJECT"/examples/platform-repo/. .
                git init --quiet
                git add .
                git commit --quiet --message old
                sed -i 's/200Gi/500Gi/' src/main/java/com/example/platform/Platform.java
                sed -i 's/200Gi/500Gi/' manifests/production/events.yaml
                git commit --quiet --all --message new
                mkdir ../yaml
                cp -r manifests ../yaml/k8s
                """);
    }

    @Test
    void github() throws Exception {
        Path summary = folder.resolve("summary.md");
        Path calls = folder.resolve("calls");
        // There is an old comment.
        shell.program("gh", "echo \"$@\" >> '" + calls + "'; case $* in *--paginate*) echo 42 ;; esac");
        Map<String, Object> workflow = read("github-actions.yml");
        List<String> uploads = new ArrayList<>();
        Path own = repository.resolve("manifests/own.yaml");
        for (Object job : map(workflow, "jobs").values()) {
            for (Map<String, Object> step : steps(job)) {
                if (step.containsKey("run")) {
                    Map<String, String> variables = new HashMap<>(
                            Map.of("GITHUB_STEP_SUMMARY", summary.toString(), "GITHUB_REPOSITORY", "example/platform"));
                    map(workflow, "env").forEach((name, value) -> variables.put(name, withoutLabels(value)));
                    map(step, "env").forEach((name, value) -> variables.put(name, withoutLabels(value)));
                    if ("lint".equals(step.get("name"))) {
                        // What stacks make has no findings.
                        Files.writeString(own, RulePairs.text("pdb-unhealthy-policy-default", "wrong.yaml"));
                    }
                    int expected = "plan".equals(step.get("name")) ? 1 : 0;
                    run(expected, variables, "-ec", step.get("run").toString());
                }
                uploads.addAll(uploads(step));
            }
        }
        Files.delete(own);
        assertThat(summary).content().startsWith("<!-- statefulstack plan -->\n### production: 1 rejected\n");
        assertThat(calls)
                .content()
                .contains("--method PATCH repos/example/platform/issues/comments/42 --field body=@target/plan.md");
        assertThat(uploads)
                .hasSize(1)
                .allSatisfy(file ->
                        assertThat(repository.resolve(file)).content().contains("\"uri\": \"manifests/own.yaml\""));
    }

    /** What the expression gives on a pull request without labels. */
    private static String withoutLabels(Object value) {
        return value.toString().replaceFirst("^\\$\\{\\{ contains\\(.*\\|\\| '(.*)' }}$", "$1");
    }

    @Test
    void githubWithYamlOnly() throws Exception {
        Path yaml = folder.resolve("yaml");
        for (Object job : map(read("github-actions-lint.yml"), "jobs").values()) {
            for (Map<String, Object> step : steps(job)) {
                if (step.containsKey("run")) {
                    run(yaml, 0, Map.of(), "-ec", step.get("run").toString());
                }
                uploads(step).forEach(file -> assertThat(yaml.resolve(file)).isNotEmptyFile());
            }
        }
    }

    /** The merge request has the label that accepts the plan. */
    @Test
    @SuppressWarnings("unchecked")
    void gitlab() throws Exception {
        Path calls = folder.resolve("calls-of-curl");
        shell.program("apk", "");
        // There is an old note.
        shell.program(
                "curl",
                "echo \"$@\" >> '" + calls + "'; echo '[{\"id\": 1, \"body\": \"hello\"},"
                        + " {\"id\": 7, \"body\": \"<!-- statefulstack plan -->\"}]'");
        Map<String, Object> pipeline = read("gitlab-ci.yml");
        for (String name : List.of("check", "lint", "plan", "comment")) {
            Map<String, Object> job = map(pipeline, name);
            Map<String, String> variables = new HashMap<>(Map.of("CI_MERGE_REQUEST_DIFF_BASE_SHA", "HEAD^"));
            List<Map<String, Object>> variablesOf = new ArrayList<>(List.of(pipeline, job));
            variablesOf.addAll((List<Map<String, Object>>) job.getOrDefault("rules", List.of()));
            for (Map<String, Object> owner : variablesOf) {
                map(owner, "variables")
                        .forEach((key, value) ->
                                variables.put(key, value.toString().replace("$CI_PROJECT_DIR", repository.toString())));
            }
            run(0, variables, "-eo", "pipefail", "-c", String.join("\n", (List<String>) job.get("script")));
            Map<String, Object> artifacts = map(job, "artifacts");
            List<Object> files = new ArrayList<>(map(artifacts, "reports").values());
            files.addAll((List<Object>) artifacts.getOrDefault("paths", List.of()));
            files.forEach(
                    file -> assertThat(repository.resolve(file.toString())).isNotEmptyFile());
        }
        assertThat(calls).content().contains("--request PUT --data-urlencode body@target/plan.md", "/notes/7\n");
    }

    @Test
    @SuppressWarnings("unchecked")
    void preCommit() throws Exception {
        List<Map<String, Object>> repositories =
                (List<Map<String, Object>>) read(".pre-commit-config.yaml").get("repos");
        for (Map<String, Object> hook :
                (List<Map<String, Object>>) repositories.getFirst().get("hooks")) {
            run(0, Map.of(), "-ec", hook.get("entry").toString());
        }
    }

    private static void run(int expected, Map<String, String> variables, String... arguments) throws Exception {
        run(repository, expected, variables, arguments);
    }

    private static void run(Path where, int expected, Map<String, String> variables, String... arguments)
            throws Exception {
        Processes.Result result = shell.run(where, variables, arguments);
        assertThat(result.exitCode())
                .as("%s\n%s%s", String.join(" ", arguments), result.out(), result.err())
                .isEqualTo(expected);
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> read(String file) throws IOException {
        String text = Files.readString(Path.of("examples/ci", file));
        return (Map<String, Object>) new Load(LoadSettings.builder().build()).loadFromString(text);
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> map(Map<String, Object> parent, String key) {
        return (Map<String, Object>) parent.getOrDefault(key, Map.of());
    }

    @SuppressWarnings("unchecked")
    private static List<Map<String, Object>> steps(Object job) {
        return (List<Map<String, Object>>) ((Map<String, Object>) job).get("steps");
    }

    private static List<String> uploads(Map<String, Object> step) {
        Object file = map(step, "with").get("sarif_file");
        return file == null ? List.of() : List.of(file.toString());
    }
}
