package dev.statefulstack.internal.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.plan.Probe;
import dev.statefulstack.script.Processes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the probe in real shells, with a temporary directory in place of {@code /dev}. */
@ParameterizedClass
@ValueSource(strings = {"sh", "bash"})
class CatchUpTest {
    private static final String BEHIND = "{ echo 12 entries; false; }";

    private final String shell;

    @TempDir
    Path root;

    CatchUpTest(String shell) {
        this.shell = shell;
    }

    @BeforeEach
    void startContainer() throws Exception {
        Files.createDirectories(file(CatchUp.MARKER).getParent());
        Files.setLastModifiedTime(file("/dev"), FileTime.fromMillis(20_000));
    }

    @Test
    void aMemberThatIsBehindReportsItsLastLag() throws Exception {
        probe("true", "{ echo 99 entries; false; }");
        assertThat(probe("true", BEHIND)).isEqualTo(new Processes.Result(1, CatchUp.PREFIX + "12 entries\n", ""));
        assertThat(file(CatchUp.REPORT)).hasContent(CatchUp.PREFIX + "12 entries");
        assertThat(file(CatchUp.MARKER)).doesNotExist();
    }

    @Test
    void theCheckEndsWithItsFirstSuccess() throws Exception {
        assertThat(probe("true", "true").exitCode()).isZero();
        assertThat(probe("true", "{ touch checked; false; }").exitCode()).isZero();
        assertThat(file("/checked")).doesNotExist();
    }

    @Test
    void aServerThatDoesNotServeIsNeverReady() throws Exception {
        assertThat(probe("false", "true").exitCode()).isOne();
        assertThat(file(CatchUp.MARKER)).doesNotExist();
        probe("true", "true");
        assertThat(probe("false", "true").exitCode()).isOne();
    }

    @Test
    void aMemberWithoutPeersIsReadyOnlyForNow() throws Exception {
        assertThat(probe("true", "exit " + CatchUp.ALONE).exitCode()).isZero();
        assertThat(probe("true", BEHIND).exitCode()).isOne();
    }

    @Test
    void aRestartedContainerCatchesUpAgain() throws Exception {
        Files.setLastModifiedTime(Files.createFile(file(CatchUp.MARKER)), FileTime.fromMillis(10_000));
        assertThat(probe("true", BEHIND).exitCode()).isOne();
        probe("true", "true");
        assertThat(probe("true", BEHIND).exitCode()).isZero();
    }

    @Test
    void aPersonCanEndTheWait() throws Exception {
        Files.createFile(file(CatchUp.MARKER));
        assertThat(probe("true", BEHIND).exitCode()).isZero();
    }

    @Test
    void aCheckThatCannotRunIsReported() throws Exception {
        assertThat(probe("true", "./missing-tool").exitCode()).isOne();
        assertThat(file(CatchUp.REPORT)).content().contains("missing-tool");
    }

    @Test
    void anUnwritableReportDoesNotMakeAMemberReady() throws Exception {
        Files.createDirectory(file(CatchUp.REPORT));
        assertThat(probe("true", BEHIND).exitCode()).isOne();
    }

    private Path file(String path) {
        return root.resolve(path.substring(1));
    }

    private Processes.Result probe(String serves, String check) throws Exception {
        List<String> command =
                ((Probe.Exec) new CatchUp(serves, check).probe(shell).action()).command();
        return Processes.run(
                root,
                Map.of(),
                command.stream()
                        .map(word -> word.replaceAll("/dev(?!/null)", "./dev"))
                        .toList());
    }
}
