package dev.statefulstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code src/release/tests.sh}, with a script in place of Maven. */
class ReleaseTestsTest {
    private static final String COMMIT =
            "git add -A; git -c user.name=a -c user.email=a@example.com commit -qm a --allow-empty; ";
    private static final String MAVEN = """
            #!/bin/bash
            mkdir -p target/surefire-reports
            printf '%s\\n' A#a B#b C#c >target/release-tests.txt
            echo '<testcase />' >target/surefire-reports/TEST-a.xml
            [[ $* != *B#b* ]] || eval "${B-}"
            """;

    @TempDir
    Path checkout;

    /** The script reads this file. */
    @Test
    void listsTaggedMethodsAndClasses() throws Exception {
        Set<String> tests = ReleaseTests.all();
        assertThat(tests)
                .contains("UpgradeNodesTest#keepsItsData", "KafkaNodesTest#severeFailures")
                .doesNotContain("KafkaNodesTest#noAcknowledgedWriteIsLostWhenSecure");
        Files.write(Path.of("target/release-tests.txt"), tests);
    }

    @Test
    void itContinuesAndCountsOnlyWhatHasPassedAtThisCommit() throws Exception {
        Files.createDirectories(checkout.resolve("src/release"));
        Files.copy(Path.of("src/release/tests.sh"), checkout.resolve("src/release/tests.sh"));
        Files.writeString(checkout.resolve("mvn"), MAVEN);
        Files.writeString(checkout.resolve(".gitignore"), "target\n");

        run(137, "chmod +x mvn; git init -q; " + COMMIT + "B='kill -KILL $PPID'", "");
        assertThat(run(1, "B='exit 1'", ""))
                .doesNotContain("running A")
                .containsPattern("failed .* B#b")
                .contains("2 of 3");
        assertThat(run(1, "B='echo \\<skipped >>target/surefire-reports/TEST-a.xml'", ""))
                .containsPattern("skipped .* B#b");
        assertThat(run(0, "", "")).containsOnlyOnce("running").contains("3 of 3");
        assertThat(run(2, "touch edit;", "")).contains("commit your changes");
        assertThat(run(1, COMMIT, "--status"))
                .doesNotContain("running")
                .containsPattern("passed .* A#a")
                .contains("0 of 3");
        assertThat(run(2, "", "D")).contains("no release test matches");
    }

    private String run(int exitCode, String before, String arguments) throws Exception {
        Process shell = new ProcessBuilder(
                        "bash", "-c", before + " PATH=$PWD:$PATH bash src/release/tests.sh " + arguments)
                .directory(checkout.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }
}
