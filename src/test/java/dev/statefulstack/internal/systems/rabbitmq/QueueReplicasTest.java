package dev.statefulstack.internal.systems.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.model.CatchUp;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.script.Processes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Readiness with a stand-in for rabbitmqctl. RabbitMqNodesTest runs the Erlang scripts. */
class QueueReplicasTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            warning~current                  | 0  | ''
            7 entries to copy~alone          | 75 | ''
            warning~7 entries to copy~behind | 1  | 7 entries to copy
            Error:~timeout                   | 1  | rabbitmqctl cannot list the replicas: Error: timeout
            ''                               | 1  | rabbitmqctl cannot list the replicas:
            """)
    void onlyAVerdictMakesANodeReady(String answer, int exitCode, String line, @TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("answer"), answer.replace('~', '\n'));
        String script = "timeout() { cat answer; }\n"
                + Template.load("rabbitmq/catch-up.sh").fill("script", "answer", "alone", "75");

        Processes.Result result = Processes.run(folder, Map.of(), List.of("bash", "-c", script));

        assertThat(result.exitCode()).isEqualTo(exitCode);
        assertThat(result.out().strip()).isEqualTo(line);
    }

    @Test
    void aSingleNodeAndOldVersionsProbeOnlyThePort() {
        RabbitMqStack stack = StatefulStack.rabbitmq("mq").namespace("shop");
        assertThat(stack.image("rabbitmq:3.13.7").yaml()).contains(CatchUp.MARKER);
        assertThat(stack.image("rabbitmq:3.12.14").yaml()).doesNotContain(CatchUp.MARKER);
        assertThat(stack.replicas(1).yaml()).doesNotContain(CatchUp.MARKER);
    }
}
