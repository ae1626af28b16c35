package dev.statefulstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code src/release/tests.sh}, with a script in place of Maven. */
class ReleaseTestsTest {
    private static final String COMMIT =
            "git add -A; git -c user.name=a -c user.email=a@example.com commit -qm a --allow-empty; ";
    private static final String INIT = "chmod +x mvn; git init -q; " + COMMIT;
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
                .contains("MistakesNodesTest#theServersFail", "KafkaNodesTest#severeFailures")
                .doesNotContain("KafkaNodesTest#noAcknowledgedWriteIsLostWhenSecure");
        Files.write(Path.of("target/release-tests.txt"), tests);
    }

    @BeforeEach
    void createCheckout() throws Exception {
        Files.createDirectories(checkout.resolve("src/release"));
        Files.copy(Path.of("src/release/tests.sh"), checkout.resolve("src/release/tests.sh"));
        Files.writeString(checkout.resolve("mvn"), MAVEN);
        Files.writeString(checkout.resolve(".gitignore"), "target\n");
    }

    @Test
    void itContinuesAndCountsOnlyWhatHasPassedOnThisCode() throws Exception {
        run(137, INIT + "B='kill -KILL $PPID'", "");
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
                .containsPattern("outdated .* A#a")
                .contains("0 of 3");
        assertThat(run(2, "", "D")).contains("no release test matches");
    }

    @Test
    void anotherCloneContinuesFromTheCommittedResults() throws Exception {
        run(1, INIT + "B='exit 1'", "");

        assertThat(run(0, COMMIT + "git clone -q . target/clone; cd target/clone;", ""))
                .containsOnlyOnce("running")
                .contains("running B#b", "3 of 3");
    }

    @Test
    void afterAFixEarlierResultsCountUnlessTheirTestHasChanged() throws Exception {
        run(0, INIT, "A");
        run(0, "touch first; " + COMMIT + "git tag begin;", "'B|C'");

        assertThat(run(0, "touch fix src/C.java; " + COMMIT, "--since begin"))
                .contains("running A#a", "running C#c", "3 of 3")
                .doesNotContain("running B");
        assertThat(run(2, "", "--since nothing")).contains("'nothing' is not in this branch's history");
        assertThat(run(2, "", "--since")).contains("usage");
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
