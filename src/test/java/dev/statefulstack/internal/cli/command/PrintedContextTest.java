package dev.statefulstack.internal.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackProvider;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Printed commands name their environment's context, and no environment borrows another's. No test here gets as far as kubectl. */
public class PrintedContextTest {
    @TempDir
    private static Path folder;

    private static List<Environment> environments(String storageClass) {
        KafkaStack kafka = StatefulStack.kafka("kafka").secure().storage("10Gi", storageClass);
        return List.of(
                Environment.of("production", kafka.namespace("shop")).context("eu"),
                Environment.of("dev", kafka.namespace("dev")));
    }

    public static final class Old implements StackProvider {
        @Override
        public List<Environment> environments() {
            return PrintedContextTest.environments("slow");
        }
    }

    public static final class New implements StackProvider {
        @Override
        public List<Environment> environments() {
            return PrintedContextTest.environments("fast");
        }
    }

    @BeforeAll
    static void generate() throws IOException {
        run(0, "generate --output=@/old/manifests --provider=" + Old.class.getName());
        run(0, "generate --output=@/new/manifests NEW");
        Files.createSymbolicLink(folder.resolve("link"), folder.resolve("new/manifests/production"));
        Files.writeString(folder.resolve("both.jsh"), """
    emit(Environment.of("production", StatefulStack.etcd("db").namespace("shop")).context("eu"));
    emit(Environment.only(StatefulStack.etcd("db").namespace("dev")));
    """);
    }

    @ParameterizedTest
    @CsvSource({
        "1, plan @/old/manifests/production @/new/manifests/production, eu",
        "1, plan @/old/manifests/production/kafka.yaml @/link/kafka.yaml, eu",
        "1, plan --format=markdown @/old/manifests @/new/manifests, eu",
        "1, plan --format=json @/old @/new, eu",
        "1, plan @/old/manifests NEW, eu",
        "1, plan --context=mine @/old/manifests NEW, eu",
        "1, plan --context=mine @/old/manifests/production @/link, mine",
        "0, secrets --rotate=kafka-tls --print-steps @/link, eu"
    })
    void commandsHaveTheContextOfTheirEnvironment(int exitCode, String command, String context) {
        List<String> lines = run(exitCode, command).lines().toList();
        assertThat(lines)
                .filteredOn(line -> line.contains("-n shop"))
                .isNotEmpty()
                .allMatch(line -> line.contains("--context " + context));
        assertThat(lines).noneMatch(line -> line.contains("-n dev") && line.contains("--context"));
    }

    @ParameterizedTest
    @CsvSource({"stack", "resource"})
    void theStepsThatGeneratePrintsHaveTheContextToo(String layout) {
        String generate = "generate --layout=" + layout + " --output=@/" + layout;
        run(0, generate + " --provider=" + Old.class.getName());
        commandsHaveTheContextOfTheirEnvironment(0, generate + " NEW", "eu");
    }

    @ParameterizedTest
    @CsvSource({
        "secrets --offline @/new/manifests, dev",
        "secrets --offline @/both.jsh, the unnamed environment",
        "generate @/both.jsh --output=@/both, the unnamed environment"
    })
    void noEnvironmentBorrowsAContext(String command, String environment) {
        assertThat(run(2, command)).contains("context 'eu', but " + environment + " names no context");
    }

    @Test
    void aCommandThatNeedsNoClusterTakesBoth() {
        assertThat(run(0, "lint @/both.jsh")).contains("0 errors");
    }

    private static String run(int exitCode, String command) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        String[] words = Stream.of(command.replace("NEW", "--provider=" + New.class.getName())
                        .split(" "))
                .map(word -> word.replace("@", folder.toString()))
                .toArray(String[]::new);
        assertThat(Commands.run(out, out, out, words))
                .as(() -> bytes.toString(StandardCharsets.UTF_8))
                .isEqualTo(exitCode);
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
