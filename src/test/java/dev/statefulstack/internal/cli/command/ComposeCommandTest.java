package dev.statefulstack.internal.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Main;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackProvider;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the command {@code compose} prints, and its exit codes. */
public class ComposeCommandTest {
    public static final class Platform implements StackProvider {
        @Override
        public List<Environment> environments() {
            EtcdStack etcd = StatefulStack.etcd("etcd").namespace("shop");
            ApplicationStack orders =
                    StatefulStack.externalApplication("orders").namespace("shop");
            ApplicationStack idle =
                    StatefulStack.deployment("idle").namespace("shop").image("example.com/idle:1");
            return List.of(
                    Environment.of("staging", etcd.envFromSecret("TOKEN", "api", "token"), orders.uses(etcd), idle),
                    Environment.of(
                            "twins",
                            etcd,
                            orders.uses(etcd),
                            orders.namespace("web").login("web").uses(etcd)),
                    Environment.of("empty", idle),
                    Environment.of(
                            "wrong",
                            StatefulStack.kafka("kafka").namespace("shop").topic("a b", 1)));
        }
    }

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    private int compose(Path output, String arguments) {
        List<String> words =
                new ArrayList<>(List.of("compose", "--provider=" + Platform.class.getName(), "--output=" + output));
        words.addAll(arguments.isEmpty() ? List.of() : List.of(arguments.split(" ", -1)));
        return Main.run(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                words.toArray(String[]::new));
    }

    @Test
    void itPrintsThePortsAndTheNextCommandAndWarnsOnStandardError() throws IOException {
        assertThat(compose(folder, "--environment=staging --application=orders"))
                .isZero();

        assertThat(out.toString(StandardCharsets.UTF_8)
                        .replace(folder.toString(), "DIR")
                        .replaceAll(":\\d+", ":PORT")
                        .replaceAll("Port \\d+ is in use.*\n", ""))
                .isEqualTo("""
                        Wrote DIR/compose.yaml
                          etcd  localhost:PORT
                        Wrote DIR/orders.env and DIR/orders.properties
                        Start the servers: docker compose --project-directory DIR up --wait
                        """);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains(
                        "compose-secret-unknown",
                        folder.resolve("secrets/shop/api/token").toString())
                .doesNotContain(Files.readString(folder.resolve("secrets/shop/api/token")));
    }

    @Test
    void itNamesAPortThatIsInUseAndTheFilesThatItDeletes() throws IOException {
        assertThat(compose(folder, "--environment=twins")).isZero();
        int port =
                Integer.parseInt(out.toString(StandardCharsets.UTF_8).replaceFirst("(?s).*localhost:(\\d+).*", "$1"));
        Files.delete(folder.resolve("local.properties"));

        try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(compose(folder, "--environment=twins --application=web/orders"))
                    .isZero();
        }

        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("Port " + port + " is in use", "Deleted " + folder.resolve("shop.orders.env"));
    }

    @Test
    void aScriptWithTwoEnvironmentsIsToldToSplitThem() throws IOException {
        Path script = Files.writeString(folder.resolve("shop.jsh"), """
                var etcd = StatefulStack.etcd("etcd");
                emit(Environment.of("staging", etcd.namespace("staging")));
                emit(Environment.of("production", etcd.namespace("production")));
                """);
        PrintStream printed = new PrintStream(err, true, StandardCharsets.UTF_8);

        assertThat(Main.run(printed, printed, "compose", script.toString(), "--output=" + folder.resolve("compose")))
                .isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("its own subdirectory");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                          | 1 | only one environment can run
            --environment=nowhere                       | 1 | nowhere
            --environment=wrong                         | 1 | .topic("a b", 1)
            --environment=empty                         | 2 | the environment has no server
            --environment=staging --application=order   | 2 | fix: name one of shop/idle, shop/orders
            --environment=staging --application=etcd    | 2 | has no application
            --environment=staging --application=idle    | 2 | idle uses no server
            --environment=twins --application=orders    | 2 | fix: name one of shop/orders, web/orders
            """)
    void anErrorWritesNothing(String arguments, int exitCode, String message) {
        assertThat(compose(folder.resolve("compose"), arguments)).as("%s", err).isEqualTo(exitCode);

        assertThat(err.toString(StandardCharsets.UTF_8)).contains(message).doesNotContain("\tat ");
        assertThat(out.size()).isZero();
        assertThat(folder).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            .          | has files that statefulstack compose has not written
            file       | is a file
            file/below | a file cannot be read or written
            """)
    void anUnusableDirectoryIsNamed(String output, String message) throws IOException {
        Files.writeString(folder.resolve("file"), "mine");

        assertThat(compose(folder.resolve(output), "--environment=staging")).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains(folder.toString(), message);
    }
}
