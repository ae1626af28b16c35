package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.ControlPlane.Result;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The engine of {@code src/nodes/docker.sh}. It ends with this JVM at the latest. */
final class DockerEngine implements AutoCloseable {
    /** An image may have to be compiled first. */
    private static final Duration LOAD = Duration.ofHours(1);

    private final Process holder;

    /** Starts it, or aborts a test that this machine cannot run. */
    DockerEngine() throws IOException {
        RealNodes.leaveOutIf(
                "tests with Docker",
                RealNodes.call(script("missing"), RealNodes.LONG).success().strip());
        holder = script("with", "", "sh", "-c", "echo started && exec cat")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(holder.inputReader(StandardCharsets.UTF_8).readLine())
                .as("the engine starts; the standard error says why not")
                .isEqualTo("started");
    }

    /** Loads the images of these scripts in {@code src/nodes/images}. */
    void load(List<String> scripts) {
        ProcessBuilder load = script("load");
        load.command().addAll(scripts);
        Result result = RealNodes.call(load, LOAD);
        assertThat(result.exitCode()).as(result.err()).isZero();
    }

    /** Returns a program on the engine's host, where {@code docker} and the published ports work. */
    ProcessBuilder command(List<String> words) {
        ProcessBuilder run = script("run");
        run.command().addAll(words);
        return run;
    }

    /** Runs shell commands on the engine's host. The first that fails ends them. */
    Result run(String commands) {
        return RealNodes.call(command(List.of("bash", "-e", "-o", "pipefail", "-c", commands)), RealNodes.LONG);
    }

    private static ProcessBuilder script(String... arguments) {
        List<String> command = new ArrayList<>(List.of("bash", "src/nodes/docker.sh"));
        command.addAll(List.of(arguments));
        return RealNodes.withoutJavaOptions(new ProcessBuilder(command));
    }

    @Override
    public void close() throws IOException {
        holder.getOutputStream().close();
        holder.onExit().join();
    }
}
