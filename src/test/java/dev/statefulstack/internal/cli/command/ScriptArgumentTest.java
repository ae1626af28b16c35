package dev.statefulstack.internal.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Command;

/** Every command takes a script as its argument, with the same options. */
@Tag("exhaustive")
class ScriptArgumentTest {
    /** They read no stacks. */
    private static final Set<String> WITHOUT_SCRIPT = Set.of("init", "explain");

    /** What a command needs besides. */
    private static final Map<String, String> REQUIRED = Map.of(
            "generate",
            "--output=@/out",
            "check",
            "--output=@/out",
            "plan",
            "--live",
            "shell",
            "db",
            "port-forward",
            "db",
            "switchover",
            "db",
            "restart",
            "db",
            "replace",
            "db-0",
            "rebalance",
            "db");

    @TempDir
    private static Path folder;

    @BeforeAll
    static void scripts() throws IOException {
        String kafka = "StatefulStack.kafka(\"db\").namespace(\"shop\")";
        String shop = "emit(Environment.only(%s, StatefulStack.etcd(\"kv\").namespace(\"shop\")).secure()"
                + ".backup(Backup.toS3(\"s3://backups/a\", \"s3\")));";
        Files.writeString(folder.resolve("shop.jsh"), shop.formatted(kafka));
        Files.writeString(folder.resolve("new.jsh"), shop.formatted(kafka + ".topic(\"orders\", 3)"));
        Files.writeString(folder.resolve("wrong.jsh"), "emit(" + kafka + ".topic(\"much too\", 1));");
    }

    static Stream<String> commands() {
        return Commands.ALL.stream()
                .map(command -> command.getAnnotation(Command.class).name())
                .filter(name -> !WITHOUT_SCRIPT.contains(name));
    }

    /** The script has an error, so no command gets as far as a cluster. */
    @ParameterizedTest
    @MethodSource("commands")
    void itRunsTheScript(String command) {
        assertThat(run(1, command + " " + REQUIRED.getOrDefault(command, "") + " @/wrong.jsh --infos --no-cache"))
                .contains("much", "wrong.jsh:1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | images @/shop.jsh                      | apache/kafka:
            0 | requirements @/shop.jsh                | the Secret s3
            0 | print @/shop.jsh                       | kind: StatefulSet
            0 | generate @/shop.jsh --output=@/written | 2 written
            0 | lint @/shop.jsh                        | 0 errors
            0 | diagram @/shop.jsh                     | db-headless
            0 | plan @/shop.jsh @/new.jsh              | ~ db  adds .topic("orders", 3)
            0 | plan @/shop.jsh @/new.jsh              | statefulstack generate @/new.jsh --output @/new-manifests
            0 | run @/shop.jsh --infos                 | info  backup-incomplete
            1 | secrets --offline @/shop.jsh           | 1 informational finding; --infos lists it
            1 | secrets --offline @/shop.jsh --infos   | info  backup-incomplete
            2 | images @/shop.yaml                     | is not a .jsh script
            2 | images @/none.jsh                      | there is no script
            2 | lint @/none.jsh                        | there is no script
            2 | images @/shop.jsh --scripts=@          | leave out one of them
            2 | plan @/shop.jsh                        | add --live
            """)
    void itAnswers(int exitCode, String line, String expected) {
        assertThat(run(exitCode, line)).contains(expected.replace("@", folder.toString()));
    }

    /** The members' certificates need a CA of their own. */
    @Test
    void requirementsOfferAnIssuerOnlyForTheCertificatesThatClientsSee() {
        assertThat(run(0, "requirements @/shop.jsh").split("\n\n", -1))
                .anyMatch(entry -> entry.contains("the Secret kv-members"))
                .filteredOn(entry -> entry.contains(".certificateFrom"))
                .hasSize(2)
                .allMatch(entry -> entry.matches("(?s).*the Secret (db|kv)-tls.*"));
    }

    private static String run(int exitCode, String line) {
        List<String> words = new ArrayList<>(List.of(line.split(" +", -1)));
        words.replaceAll(word -> word.replace("@", folder.toString()));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int actual = Commands.run(out, out, out, words.toArray(String[]::new));
        String printed = bytes.toString(StandardCharsets.UTF_8);
        assertThat(actual).as(printed).isEqualTo(exitCode);
        return printed;
    }
}
