package dev.statefulstack.internal.text.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.statefulstack.script.Processes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Letters in texts, in names of files and in arguments, where the locale has none but ASCII's. */
@Tag("exhaustive")
class LocaleTest {
    private static final String SET = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata:
              name: db
              namespace: prod
            spec:
              serviceName: db
              selector:
                matchLabels:
                  app: db
              template:
                metadata:
                  labels:
                    app: db
                spec:
                  containers:
                  - name: db
                    image: registry.example.com/db:1.0
                    env:
                    - name: GREETING
                      value: Grüße aus 東京
            """;

    @TempDir
    private Path folder;

    /** The arguments go through a shell, whose bytes do not depend on the locale of the tests. */
    private Processes.Result run(String arguments) throws Exception {
        assumeThat(System.getProperty("os.name")).doesNotStartWith("Windows");
        Files.writeString(
                folder.resolve("run.sh"),
                "exec '" + Processes.tool("java") + "' -XX:TieredStopAtLevel=1 -cp '" + Processes.CLASS_PATH
                        + "' dev.statefulstack.Main " + arguments + "\n");
        List<String> command = new ArrayList<>(List.of("/bin/sh", "run.sh"));
        return Processes.run(folder, Map.of("LC_ALL", "POSIX", "LANG", "POSIX"), command);
    }

    @BeforeEach
    void save() throws Exception {
        Path deploy = Files.createDirectories(FileNames.path(folder + "/größe"));
        Files.writeString(deploy.resolve(FileNames.path("käfka.yaml")), SET);
    }

    @Test
    void textsAndNamesKeepTheirLetters() throws Exception {
        Processes.Result imported = run("import größe");
        assertThat(imported.out()).contains("Grüße aus 東京");
        assertThat(imported.exitCode()).isZero();

        Processes.Result linted = run("lint --infos größe/käfka.yaml");
        assertThat(linted.out())
                .contains("größe/käfka.yaml:")
                .contains(" in 1 manifest")
                .doesNotContain("\uFFFD");

        Files.writeString(folder.resolve("new.yaml"), SET.replace("東京", "Łódź"));
        assertThat(run("plan --details größe new.yaml").out()).contains("Grüße aus 東京 -> Grüße aus Łódź");
    }

    @Test
    void knownFindingsAreTheSameInEachLocale() throws Exception {
        Files.writeString(
                FileNames.path(folder + "/größe/käfka.yaml"),
                SET.replace("      containers:", "      terminationGracePeriodSeconds: 0\n      containers:"));
        assertThat(run("lint --write-baseline größe").exitCode()).isZero();
        assertThat(Files.readString(folder.resolve(".statefulstack-lint"))).contains("\ngröße/käfka.yaml: ");
        assertThat(run("lint größe").exitCode()).isZero();
    }

    @Test
    void anArgumentThatCannotBeReadSaysWhy() throws Exception {
        Processes.Result result = run("lint grün");
        assertThat(result.out()).contains("the locale cannot encode this name").contains("set LC_ALL=C.UTF-8");
        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(run("run grün.jsh").err()).contains("set LC_ALL=C.UTF-8").doesNotContain("Exception");
    }

    @Test
    void aScriptMayHaveAnyNameAndPrintAnyLetter() throws Exception {
        Files.writeString(FileNames.path(folder + "/größe/käfka.jsh"), """
                System.out.println("Schöne");
                System.err.println("Grüße");
                emit(StatefulStack.kafka("kafka").namespace("production").annotation("x", "東京"));
                """);
        Processes.Result result = run("run --no-cache größe/käfka.jsh");
        assertThat(result.err()).contains("Schöne\n", "Grüße\n");
        assertThat(result.out()).contains("x: 東京");
    }
}
