package dev.statefulstack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.lint.RulePairs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MainTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int run(String... arguments) {
        return Main.run(
                new PrintStream(out, false, StandardCharsets.UTF_8),
                new PrintStream(err, false, StandardCharsets.UTF_8),
                arguments);
    }

    private String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private String err() {
        return err.toString(StandardCharsets.UTF_8);
    }

    @Test
    void helpListsTheCommands() {
        assertThat(run("--help")).isZero();
        assertThat(out().replaceAll(" +", " "))
                .contains(
                        "Usage: statefulstack",
                        "lint Checks any YAML",
                        "run Runs a jshell script",
                        "import Converts existing StatefulSets",
                        "plan Shows what Kubernetes will do",
                        "completion Generate bash/zsh completion script");
        assertThat(err()).isEmpty();
    }

    @Test
    void theHelpOfRunListsItsExitCodes() {
        assertThat(run("run", "--help")).isZero();
        assertThat(out()).contains("SCRIPT", "0   the manifests were printed", "2   the command line is invalid");
    }

    /** The first words, and what the answer has. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kafka.jsh                               | Did you mean: statefulstack run kafka.jsh?",
                "run examples/ci/gitlab-ci.yml            | run takes a jshell script",
                "generate --scripts missing --output new | --scripts: there is no missing",
                "print --classes missing                 | --classes: there is no missing"
            })
    void whatCannotBeReadIsSaidWithWhatToType(String command, String answer) {
        assertThat(run(command.split(" "))).isEqualTo(2);
        assertThat(err()).contains(answer);
    }

    @Test
    void aClassIsNoScript() {
        assertThat(run("run", "examples/Kafka.java")).isEqualTo(1);
        assertThat(err()).contains("void main() is called only if it is outside a class");
    }

    @Test
    void aCompactSourceFileIsAScript(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("Etcd.java"), "void main() { emit(StatefulStack.etcd(\"etcd\").namespace(\"a\")); }");

        assertThat(run("print", "--no-cache", file.toString())).as(err()).isZero();
        assertThat(out()).contains("kind: StatefulSet");
    }

    @Test
    void theVersionNamesTheProgram() {
        assertThat(run("--version")).isZero();
        assertThat(out()).startsWith("statefulstack ");
    }

    @Test
    void runPrintsTheManifests() {
        assertThat(run("run", "examples/kafka.jsh")).isZero();
        assertThat(out())
                .isEqualTo(StatefulStack.kafka("kafka")
                        .namespace("production")
                        .replicas(3)
                        .yaml());
        assertThat(err()).startsWith("info  server-without-authentication").hasLineCount(5);
    }

    @Test
    void noCommandIsAnError() {
        assertThat(run()).isEqualTo(2);
        assertThat(err()).contains("Missing required subcommand", "Usage:");
        assertThat(out()).isEmpty();
    }

    @Test
    void anUnknownCommandIsAnError() {
        assertThat(run("fly")).isEqualTo(2);
        assertThat(err()).contains("'fly'");
        assertThat(out()).isEmpty();
    }

    @Test
    void runWithoutAScriptIsAnError() {
        assertThat(run("run")).isEqualTo(2);
        assertThat(err()).contains("'SCRIPT'");
        assertThat(out()).isEmpty();
    }

    @Test
    void theRunnersExitCodeIsTheCommands() {
        assertThat(run("run", "examples/missing.jsh")).isEqualTo(2);
        assertThat(err()).startsWith("examples/missing.jsh: there is no such file");
        assertThat(out()).isEmpty();
    }

    @Test
    void lintTellsWhatItFindsAndSaysSoByItsExitCode(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("db.yaml");
        Files.writeString(file, RulePairs.text("cluster-ip-misspelt", "wrong.yaml"));
        String path = file.toString();
        assertThat(run("lint", path)).isEqualTo(1);
        assertThat(out()).startsWith(path + ":7:14: error: clusterIP is 'none', which the API server rejects");
        assertThat(err()).isEmpty();
        assertThat(run("lint", "--fail-on", "error", "--format", "sarif", path)).isEqualTo(1);
        Files.writeString(file, RulePairs.text("cluster-ip-misspelt", "right.yaml"));
        assertThat(run("lint", path)).isZero();
        Files.writeString(file, RulePairs.text("grace-period-zero", "wrong.yaml"));
        assertThat(run("lint", "--fail-on=error", path)).isZero();
    }

    @Test
    void lintRefusesWhatItCannotUse() {
        assertThat(run("lint")).isEqualTo(2);
        assertThat(run("lint", "no-such-file.yaml")).isEqualTo(2);
        assertThat(run("lint", "--kubernetes-version", "x", "pom.xml")).isEqualTo(2);
        assertThat(run("lint", "--format", "xml", "pom.xml")).isEqualTo(2);
        assertThat(err()).contains("'x' is not a valid Kubernetes version").doesNotContain("Exception");
    }
}
