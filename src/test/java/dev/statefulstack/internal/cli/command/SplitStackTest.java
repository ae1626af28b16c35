package dev.statefulstack.internal.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.script.Processes;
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
import org.junit.jupiter.params.provider.ValueSource;

/** One file of a stack in the layout split is completed with the other, or refused. No test here gets as far as kubectl. */
public class SplitStackTest {
    @TempDir
    private static Path folder;

    public static final class Old implements StackProvider {
        @Override
        public List<Environment> environments() {
            return List.of(Environment.only(
                    StatefulStack.valkey("cache").namespace("shop").replicas(1)));
        }
    }

    public static final class New implements StackProvider {
        @Override
        public List<Environment> environments() {
            return List.of(Environment.only(
                    StatefulStack.valkey("cache").namespace("shop").replicas(3)));
        }
    }

    @BeforeAll
    static void generate() throws IOException {
        run("generate --layout=split --output=@/old --provider=" + Old.class.getName());
        run("generate --layout=split --output=@/new --provider=" + New.class.getName());
        run("generate --layout=split --output=@/deleted --provider=" + New.class.getName());
        Files.delete(folder.resolve("deleted/cache.programs.yaml"));
        Files.copy(folder.resolve("new/cache.yaml"), folder.resolve("copy.yaml"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cache.yaml", "cache.programs.yaml"})
    void eitherFileStandsForBoth(String file) {
        assertThat(run("plan @/old/" + file + " @/new/" + file))
                .contains("new/cache.programs.yaml")
                .isEqualTo(run("plan @/old @/new"));
        assertThat(run("lint @/new/" + file)).isEqualTo(run("lint @/new"));
    }

    @Test
    void aRevisionHasBothFiles() throws Exception {
        for (String command :
                List.of("init -q", "add new", "-c user.name=a -c user.email=a@example.com commit -qm new")) {
            Processes.output(new ProcessBuilder(("git " + command).split(" ", -1)).directory(folder.toFile()));
        }

        assertThat(Snapshot.ofRevision(folder, "HEAD:new/cache.yaml").documents())
                .hasSameSizeAs(Snapshot.of(folder.resolve("new")).documents())
                .anyMatch(ConfigNames::hasPrograms);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plan @/old", "plan --live", "lint", "apply"})
    void aHalfAloneIsRefused(String command) {
        for (String half : List.of("@/copy.yaml", "@/deleted")) {
            assertThat(run(command + " " + half)).startsWith("2 ").contains("only half of a stack is in ");
        }
    }

    /** Returns the exit code and the output. */
    private static String run(String command) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        String[] words = Stream.of(command.split(" ", -1))
                .map(word -> word.replace("@", folder.toString()))
                .toArray(String[]::new);
        return Commands.run(out, out, out, words) + " " + bytes.toString(StandardCharsets.UTF_8);
    }
}
