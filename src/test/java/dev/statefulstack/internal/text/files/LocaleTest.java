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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
        Files.writeString(Files.createDirectory(folder.resolve("deploy")).resolve("db.yaml"), SET);
    }

    @Test
    void textsKeepTheirLetters() throws Exception {
        Processes.Result imported = run("import deploy");
        assertThat(imported.out()).contains("Grüße aus 東京");
        assertThat(imported.exitCode()).isZero();

        Files.writeString(folder.resolve("new.yaml"), SET.replace("東京", "Łódź"));
        assertThat(run("plan --details deploy new.yaml").out()).contains("Grüße aus 東京 -> Grüße aus Łódź");
    }

    /** Also a file that is only found in its folder: a baseline would get a garbled name. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "lint grün",
                "lint --write-baseline deploy",
                "import deploy",
                "plan deploy deploy/db.yaml",
                "plan grün deploy/db.yaml",
                "generate grün.jsh",
                "run grün.jsh"
            })
    void aNameThatTheLocaleCannotEncodeSaysWhy(String arguments) throws Exception {
        Files.writeString(folder.resolve("copy.sh"), "cp deploy/db.yaml deploy/käfka.yaml");
        Processes.run(folder, Map.of(), List.of("/bin/sh", "copy.sh"));

        Processes.Result result = run(arguments);

        assertThat(result.out() + result.err())
                .contains("the locale cannot encode this name; set LC_ALL=C.UTF-8")
                .doesNotContain("Exception");
        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(folder.resolve(".statefulstack-lint")).doesNotExist();
    }

    @Test
    void aScriptMayPrintAnyLetter() throws Exception {
        Files.writeString(folder.resolve("kafka.jsh"), """
                System.out.println("Schöne");
                System.err.println("Grüße");
                emit(StatefulStack.kafka("kafka").namespace("production").annotation("x", "東京"));
                """);
        Processes.Result result = run("run --no-cache kafka.jsh");
        assertThat(result.err()).contains("Schöne\n", "Grüße\n");
        assertThat(result.out()).contains("x: 東京");
    }
}
