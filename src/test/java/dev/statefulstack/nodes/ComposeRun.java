package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Main;
import dev.statefulstack.internal.text.values.ShellWords;
import dev.statefulstack.kube.ControlPlane.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** A developer's directory with a script and its Compose project. Closing it removes the containers and volumes. */
final class ComposeRun implements AutoCloseable {
    private final DockerEngine engine;
    private final Path folder;
    private final List<Client> clients = new ArrayList<>();

    ComposeRun(DockerEngine engine, Path folder) {
        this.engine = engine;
        this.folder = folder;
    }

    /** Returns the directory that the command writes. */
    Path project() {
        return folder.resolve("compose");
    }

    /** Runs the command for this script. It runs on the engine's host, because it looks for free ports. */
    void write(String script) throws IOException {
        Path file = Files.writeString(folder.resolve("stacks.jsh"), script);
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "compose",
                file.toString(),
                "--output",
                project().toString());
        Result result = RealNodes.call(engine.command(command), RealNodes.LONG);
        assertThat(result.exitCode()).as(result.err()).isZero();
        System.out.print(result.err());
    }

    /** Runs shell commands in the project's directory. */
    Result run(String commands) {
        return engine.run("cd " + ShellWords.quote(project().toString()) + "\n" + commands);
    }

    /** Runs commands that must succeed, and returns their output. */
    String type(String commands) {
        Result result = run(commands);
        assertThat(result.exitCode())
                .as(() -> commands + "\n" + result.out() + result.err()
                        + run("docker compose ps --all; docker compose logs --tail 30")
                                .out())
                .isZero();
        return result.out().strip();
    }

    void up() {
        long start = System.nanoTime();
        type("docker compose --progress quiet up --wait --pull never");
        System.out.println(
                "up --wait took " + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s");
    }

    /** Returns a server's variables as a shell reads them from the application's file, in the form that {@link Protocol} takes. */
    Map<String, String> values(String application, String server) {
        String prefix = server.toUpperCase(Locale.ROOT) + "_";
        Map<String, String> values = new HashMap<>();
        Stream.of(type("env -i sh -c 'set -a; . ./" + application + ".env; exec env -0'")
                        .split("\0", -1))
                .filter(variable -> variable.startsWith(prefix))
                .map(variable -> variable.substring(prefix.length()).split("=", 2))
                .forEach(pair -> values.put(pair[0], pair[1]));
        for (String file : List.of("CA", "CERTIFICATE")) {
            if (values.containsKey(file + "_FILE")) {
                values.put(file, read(values.get(file + "_FILE")));
            }
        }
        return values;
    }

    Protocol.Session connect(Protocol protocol, Map<String, String> values) {
        return protocol.connect().apply(values, new Protocol.Starter() {
            @Override
            public Client start(List<String> program) {
                return client(protocol.image(), program);
            }

            // The path is the one in the application's file.
            @Override
            public String file(String text) {
                return values.get(text.equals(values.get("CA")) ? "CA_FILE" : "CERTIFICATE_FILE");
            }
        });
    }

    /** Starts a program of an image in the host's network. Like any program on the host, it cannot resolve the containers' names. */
    Client client(String image, List<String> program) {
        String files = project().resolve("files").toString();
        List<String> command = new ArrayList<>(List.of("docker", "run", "--rm", "--interactive", "--pull=never"));
        command.addAll(List.of("--network=host", "--label=" + Client.LABEL, "--user=0", "--entrypoint="));
        command.addAll(List.of("--volume=" + files + ":" + files + ":ro", image));
        command.addAll(program);
        try {
            Client client = new Client(engine.command(command)
                    .redirectError(ProcessBuilder.Redirect.appendTo(
                            folder.resolve("clients.log").toFile()))
                    .start());
            clients.add(client);
            return client;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends all clients, so that none takes processor time to reconnect. */
    void disconnect() {
        engine.run("docker ps --quiet --filter label=" + Client.LABEL + " | xargs -r docker kill");
        clients.forEach(Client::end);
        clients.clear();
    }

    private static String read(String path) {
        try {
            return Files.readString(Path.of(path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        disconnect();
        if (Files.exists(project().resolve("compose.yaml"))) {
            type("docker compose down --volumes --timeout 0");
        }
    }
}
