package dev.statefulstack.internal.ops.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Gauge;
import dev.statefulstack.script.Processes;
import dev.statefulstack.sweep.SimulatedCluster;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real script, with this machine as the pod. */
@EnabledOnOs(OS.LINUX)
class DetachedRunTest {
    @TempDir
    private Path folder;

    private Kube.Result run(String script, Runnable beforePoll) {
        Kube local = (timeout, input, words) -> {
            if (words.contains("poll")) {
                beforePoll.run();
            }
            return shell(words.stream()
                    .skip(words.indexOf("--") + 1L)
                    .map(word -> word.replace("/tmp/", folder + "/"))
                    .toList());
        };
        ActionKind.Exec exec = new ActionKind.Exec("pod", "server", List.of("sh", "-c", script), List.of());
        return new DetachedRun(
                        local, new Action(exec, null), exec, new OutputPatterns(text -> text), Duration.ofDays(1))
                .await(waiter(), new Gauge(List.of("true"), text -> text));
    }

    private Kube.Result shell(List<String> program) {
        Processes.Result result = Processes.run(new ProcessBuilder(program).directory(folder.toFile()));
        return new Kube.Result(result.exitCode(), result.out(), "");
    }

    private void interrupt(String script) {
        assertThatThrownBy(() -> run(script, () -> {
                    throw StoppedException.failed("interrupted");
                }))
                .hasMessage("interrupted");
    }

    @Test
    void aSecondRunJoinsTheFirstAndLeavesNoFile() {
        String script =
                "echo once >>starts; while [ -e starts ] && [ ! -e go ]; do sleep 0.05; done; cat starts; exit 3";
        interrupt(script);

        assertThat(run(script, () -> shell(List.of("touch", "go")))).isEqualTo(new Kube.Result(3, "once", ""));
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("starts", "go");
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "echo 0 1 | tee *.exit, 2", "sed -i s/^0/1/ *.exit, 2"})
    void onlyARecentSuccessIsAdopted(String edit, String starts) {
        String script = "echo >>starts; wc -l <starts";
        interrupt(script);
        shell(List.of("sh", "-c", "flock *.lock true; " + edit));

        assertThat(run(script, () -> {}).out()).isEqualTo(starts);
    }

    @Test
    void aProgramThatDiesWithItsContainerHasNotSucceeded() {
        assertThatThrownBy(() -> run("kill -9 $PPID", () -> {})).hasMessageContaining("without a result");
    }

    private static Waiter waiter() {
        SimulatedCluster cluster = new SimulatedCluster();
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        return new Waiter(cluster, cluster, new ProgressLog(nowhere, cluster), namespace -> {});
    }
}
