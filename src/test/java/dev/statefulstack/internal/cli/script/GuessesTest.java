package dev.statefulstack.internal.cli.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Main;
import dev.statefulstack.stack.Environment;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a user of Helm or of an operator types first either works, or gets an error that names the answer. */
class GuessesTest {
    @TempDir
    Path folder;

    @Tag("exhaustive")
    @ParameterizedTest
    @CsvFileSource(resources = "/guesses/java.txt", delimiter = '|')
    void aCall(String guess, int exitCode, String answer) throws IOException {
        assertThat(script(exitCode, "emit(" + guess + ");")).contains(answer);
    }

    @ParameterizedTest
    @CsvFileSource(resources = "/guesses/cli.txt", delimiter = '|')
    void aCommandLine(String guess, int exitCode, String answer) {
        String[] arguments = Stream.of(guess.split(" "))
                .map(word -> word.equals("FOLDER") ? folder.toString() : word)
                .toArray(String[]::new);
        assertThat(run(exitCode, arguments)).contains(answer);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "var k = StatefulStack.kafka(\"k\");\nemit(k.instances(3));",
                "KafkaStack large(KafkaStack k) { return k.instances(9); }"
            })
    void aCallOnAVariableOrInAMethod(String text) throws IOException {
        assertThat(script(1, text)).contains(".replicas(int replicas)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "List.of(StatefulStack.kafka(\"k\")).instances(3);",
                "StatefulStack.kafka(\"k\").backup(Backup.toS3(\"s3://b\", \"keys\"));",
                "StatefulStack.kafka(\"k\").scheduledBackup();"
            })
    void nothingIsSuggestedThatWouldNotHelp(String text) throws IOException {
        assertThat(script(1, text)).doesNotContain("did you mean");
    }

    @Test
    void everyTermLeadsToMethodsThatExist() {
        List<String> known = new ArrayList<>(ApiMethods.ofAllStacks().names());
        known.addAll(ApiMethods.of(Stream.of(Environment.class)).names());
        assertThat(MethodTerms.ALL).flatMap(MethodTerms.Meaning::methods).isSubsetOf(known);
    }

    private String script(int exitCode, String text) throws IOException {
        return run(
                exitCode,
                "run",
                Files.writeString(folder.resolve("guess.jsh"), text).toString());
    }

    private static String run(int exitCode, String... arguments) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int actual = Main.run(both, both, arguments);
        String answer = bytes.toString(StandardCharsets.UTF_8);
        assertThat(actual).as(answer).isEqualTo(exitCode);
        return answer;
    }
}
