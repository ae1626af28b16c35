package dev.statefulstack.internal.junit;

import dev.statefulstack.internal.text.files.Subprocess;
import dev.statefulstack.internal.text.redact.Excerpt;
import dev.statefulstack.internal.text.values.Lists;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Docker engine, and the client that talks to it.
 *
 * @param program the client
 * @param reaper is told the name of each Compose project, to remove it if this JVM is killed
 */
public record DockerEngine(String program, URI address, Consumer<String> reaper) {
    private static final int ANSWER_SECONDS = 60;
    private static final Pattern MAJOR = Pattern.compile("v?(\\d{1,4})\\..*");

    /** The first version with {@code healthcheck.start_interval}. */
    private static final int OLDEST = 25;

    /** The first version with {@code volume.subpath}. */
    private static final int OLDEST_WITH_SUBPATH = 26;

    /** Returns the engine that Testcontainers finds. */
    public static DockerEngine find() {
        return new DockerEngine("docker", TestcontainersEngine.address(), TestcontainersEngine::reap);
    }

    /** Throws unless the engine and its client can run this {@code compose.yaml}. */
    void checkCanRun(String yaml) {
        boolean isLocal = List.of("unix", "npipe").contains(address.getScheme())
                || String.valueOf(address.getHost()).matches("localhost|127(\\.\\d+){3}|\\[::1]");
        if (!isLocal) {
            throw new StartFailure("the Docker engine on " + address.getHost() + " is remote"
                    + "\n  why: the servers mount files of this machine, and listen only on the loopback address"
                    + "\n  fix: run the tests on the engine's machine, or set DOCKER_HOST to a local engine");
        }
        if (ask(List.of("compose", "version")).exitCode() != 0) {
            throw new StartFailure("the command docker compose is missing"
                    + "\n  fix: install the Compose plugin: https://docs.docker.com/compose/install/");
        }
        Subprocess answer = ask(List.of("version", "--format", "{{.Server.Version}}"));
        if (answer.exitCode() != 0) {
            throw new StartFailure("docker cannot reach the engine at " + address + ": " + Excerpt.of(answer.err())
                    + "\n  fix: start Docker, and check it with docker version");
        }
        int needed = yaml.contains(" subpath: ") ? OLDEST_WITH_SUBPATH : OLDEST;
        Matcher version = MAJOR.matcher(text(answer));
        if (version.matches() && Integer.parseInt(version.group(1)) < needed) {
            throw new StartFailure("the Docker engine has version " + version.group() + ", which is too old"
                    + "\n  why: these servers need "
                    + (needed == OLDEST ? "healthcheck.start_interval" : "volume.subpath")
                    + "\n  fix: upgrade to Docker Engine " + needed + " or later");
        }
    }

    /** Names the engine, because the client's context may select another one than Testcontainers does. */
    List<String> command(List<String> arguments) {
        return Lists.concat(List.of(program, "--host", address.toString()), arguments);
    }

    /** Runs a command that answers at once. */
    Subprocess ask(List<String> arguments) {
        try {
            return run(arguments, ANSWER_SECONDS);
        } catch (Subprocess.TimedOut e) {
            throw new StartFailure(
                    "the Docker engine at " + address + " did not answer within " + ANSWER_SECONDS
                            + " s\n  fix: restart Docker",
                    e);
        }
    }

    Subprocess run(List<String> arguments, int seconds) throws Subprocess.TimedOut {
        try {
            return Subprocess.run(command(arguments), seconds, "");
        } catch (IOException e) {
            throw new StartFailure(
                    "the command docker cannot be run"
                            + "\n  fix: install Docker's client with its Compose plugin, and add it to PATH",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartFailure("the start of the local servers was interrupted", e);
        }
    }

    static String text(Subprocess answer) {
        return new String(answer.out(), StandardCharsets.UTF_8).strip();
    }
}
