package dev.statefulstack.internal.ops.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.text.files.Subprocess;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of a pod share one call. Here, they run on this machine. */
class AnswersTest {
    private static final LiveStack.Member MEMBER = LiveStacks.in(
                    Snapshot.ofText(
                                    "etcd",
                                    StatefulStack.etcd("etcd").namespace("shop").yaml())
                            .documents(),
                    Map.of())
            .getFirst()
            .members()
            .getFirst();

    private final List<List<String>> calls = new CopyOnWriteArrayList<>();

    private static HealthCheck check(String... program) {
        return HealthCheck.of("server", List.of(program), ".", answer -> List.of());
    }

    private List<Answers.Answer> ask(UnaryOperator<Kube.Result> ofShell, HealthCheck... checks) {
        Answers answers = new Answers(
                (timeout, input, words) -> {
                    List<String> program = words.subList(words.indexOf("--") + 1, words.size());
                    calls.add(program);
                    Subprocess run = assertDoesNotThrow(() -> Subprocess.run(program, 600, ""));
                    Kube.Result result =
                            new Kube.Result(run.exitCode(), new String(run.out(), StandardCharsets.UTF_8), run.err());
                    return program.getFirst().equals("sh") ? ofShell.apply(result) : result;
                },
                Kube.QUICK);
        List<Answers.Query> queries =
                Stream.of(checks).map(check -> new Answers.Query(MEMBER, check)).toList();
        answers.fetch(queries);
        return queries.stream().map(answers::to).toList();
    }

    @Test
    void eachCommandHasItsOwnOutputAndExitCode() {
        String text = "a  'b' \"$(false)\" `c` \\ *\n";
        List<Answers.Answer> answers = ask(
                result -> result,
                check("no-such-program"),
                check("printf", "%s|%s", text, ""),
                check("bash", "-c", "printf no >&2; exit 3"),
                check("echo", "the", "last"));

        assertThat(calls).hasSize(1);
        assertThat(HealthCheck.isMissingTool(answers.getFirst().text())).isTrue();
        assertThat(answers)
                .extracting(Answers.Answer::text)
                .endsWith(text + "|", "no\ncommand terminated with exit code 3", "the last\n");
    }

    @Test
    void aSlowCommandComesLastAndWaitsForNoOtherSlowOne() {
        ask(
                result -> result,
                check("echo", "slow").slow(),
                check("echo", "other").slow(),
                check("echo", "quick"));

        assertThat(calls)
                .hasSize(2)
                .contains(List.of("echo", "other"))
                .anySatisfy(call -> assertThat(call).endsWith("quick", "echo", "slow"));
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0})
    void outputThatIsCutOffAnswersOnlyWhatHasFinished(int exitCode) {
        List<Answers.Answer> answers = ask(
                result -> new Kube.Result(exitCode, result.out().replaceFirst("(?s)wo.*", ""), ""),
                check("echo", "one"),
                check("echo", "two"),
                check("echo", "three"));

        assertThat(answers).extracting(Answers.Answer::isGiven).containsExactly(true, false, false);
    }

    @Test
    void withoutAShellEachCommandRunsAlone() {
        List<Answers.Answer> answers = ask(
                result -> new Kube.Result(1, "", "exec: \"sh\": executable file not found in $PATH"),
                check("echo", "one"),
                check("echo", "two"));

        assertThat(answers).extracting(Answers.Answer::text).containsExactly("one\n", "two\n");
    }
}
