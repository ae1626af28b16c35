package dev.statefulstack.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@code .ci/parts.sh} fails with a part, and the end of the log says why. */
class CiPartsTest {
    private static Processes.Result ci(String steps) throws Exception {
        return Processes.run(
                Path.of("").toAbsolutePath(),
                Map.of(),
                List.of("bash", "-c", "set -euo pipefail; . .ci/parts.sh\n" + steps));
    }

    @Test
    void aPartEndsAtItsFirstFailureAndTheOthersGoOn() throws Exception {
        Processes.Result result = ci("""
                bad() { echo no disk; false; echo unreached; }
                good() { echo done; }
                run bad good
                echo unreached
                """);
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.out())
                .contains(" good: done\n")
                .doesNotContain("unreached")
                .endsWith("FAILED: bad\nno disk\n");
    }

    @Test
    void theLogEndsWithTheWholeMessageOfAFailedTest() throws Exception {
        Processes.Result result = ci("""
                tests() {
                  cat <<END
                [ERROR] told again below
                [INFO] Results:
                [ERROR] Failures:
                [ERROR]   MoveTest.itMoves:36
                Expected size: 3 but was: 1 in:
                  [""]
                [INFO]
                [ERROR] Tests run: 24, Failures: 1
                [ERROR] Re-run Maven using the -X switch to enable full debug logging.
                END
                  false
                }
                run tests
                """);
        assertThat(result.out()).endsWith("""
                FAILED: tests
                [ERROR] Failures:
                [ERROR]   MoveTest.itMoves:36 Expected size: 3 but was: 1 in: [""]
                [ERROR] Tests run: 24, Failures: 1
                """);
    }

    @Test
    void theLogEndsWithTheFailedAssertionOfAMavenProject() throws Exception {
        Processes.Result result = ci("""
                tests() {
                  cat <<END
                [INFO]   Assertion failed:

                assert log.contains('created')
                       |   |
                [ERROR] *  repository/pom.xml
                END
                  false
                }
                run tests
                """);
        assertThat(result.out()).endsWith("""
                FAILED: tests
                assert log.contains('created')
                [ERROR] *  repository/pom.xml
                """);
    }

    @Test
    void nothingWaitsForWhatRunsMeanwhile() throws Exception {
        Processes.Result result = ci("""
                slow() { sleep 1000; }
                good() { echo done; }
                meanwhile slow
                run good
                """);
        assertThat(result.exitCode()).isZero();
        assertThat(result.out()).endsWith(" good: done\n");
    }
}
