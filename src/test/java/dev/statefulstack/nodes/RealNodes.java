package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.Await;
import dev.statefulstack.kube.ControlPlane.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/**
 * The cluster of {@code src/nodes}: real kubelets run real containers. Each JVM starts its own, which ends with it, however that
 * ends. Where {@code src/nodes/cluster.sh start} has started one with the same IP family, the tests take that. A {@link GivenCluster} replaces both.
 */
public final class RealNodes {
    /** A pod may take ten minutes to stop. It only matters where something is wrong. */
    public static final Duration LONG = Duration.ofMinutes(15);

    /** ipv4, ipv6 or dual. */
    static final String DEFAULT_FAMILY = System.getProperty("nodes.family", "ipv4");

    private static volatile String family = DEFAULT_FAMILY;
    private static @Nullable RealNodes running;

    private final Path folder;
    private final @Nullable GivenCluster given = GivenCluster.fromProperty().orElse(null);
    private String clientNode = "node-0";
    private String namespaceAdmin = "";
    private @Nullable Process holder;

    /** @param name of its folder in {@code target} */
    RealNodes(String name) {
        folder = Path.of("target", name).toAbsolutePath();
    }

    /** Starts it if it does not run yet; ends a test that this machine cannot run, and says why. */
    public static synchronized RealNodes get() {
        if (running == null && GivenCluster.isUsed()) {
            RealNodes nodes =
                    new RealNodes("nodes-given-" + ProcessHandle.current().pid());
            nodes.connect();
            running = nodes.withNamespaceAdmin();
        }
        if (running == null) {
            RealNodes nodes = new RealNodes("nodes");
            if (nodes.call("runs").exitCode() != 0 || !Files.exists(nodes.folder.resolve(family))) {
                nodes = new RealNodes("nodes-" + ProcessHandle.current().pid() + "-" + family);
                nodes.start();
            }
            running = nodes.withNamespaceAdmin();
        }
        return running;
    }

    /** From now on, {@link #get} returns a cluster with this IP family. It stops one with another that this JVM has started. */
    static synchronized void useFamily(String wanted) {
        if (!wanted.equals(family) && running != null) {
            if (running.holder != null) {
                running.holder.destroy();
                running.holder.onExit().join();
            }
            running = null;
        }
        family = wanted;
    }

    private RealNodes withNamespaceAdmin() {
        Result config = run("kubectl config view --minify --flatten -o json");
        assertThat(config.exitCode()).as(config.err()).isZero();
        namespaceAdmin = NamespaceAdmin.kubeconfig(folder, config.out()).toString();
        return this;
    }

    private void connect() {
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Result server = run(GivenCluster.SERVER);
        assertThat(server.exitCode())
                .as("-Dnodes.kubeconfig needs kubectl, and a file whose current context has a server: %s", server.err())
                .isZero();
        System.out.println("tests on real nodes use the published images, in the cluster at "
                + server.out().strip());
        Result nodes = run(GivenCluster.UNTAINTED_NODES);
        clientNode = nodes.out()
                .lines()
                .findFirst()
                .orElseThrow(() -> new AssertionError("found no node without taints for the client. " + nodes.err()));
    }

    /** The hostname label of the node that runs the clients. */
    String clientNode() {
        return clientNode;
    }

    /** The image of {@code src/nodes/servers/clients}. */
    String clientImage() {
        return given == null ? "test/client:1" : GivenCluster.clientImage();
    }

    /** Commands that keep the pods' logs in a folder of {@link #newFolder}. */
    String saveLogs() {
        return given == null ? "cp -al ../node-?/logs/production_* ." : GivenCluster.SAVE_LOGS;
    }

    /** Returns the root of the nodes' memory cgroups, or null in a given cluster. Only the cluster's own processes have that mount. */
    @Nullable
    Path memoryCgroups() throws IOException {
        if (given != null) {
            return null;
        }
        long first = ProcessHandle.of(Long.parseLong(
                        Files.readString(folder.resolve("outside")).strip()))
                .flatMap(outside -> outside.children().findFirst())
                .orElseThrow()
                .pid();
        Path root = Path.of("/proc/" + first + "/root/sys/fs/cgroup");
        return Files.isDirectory(root.resolve("memory")) ? root.resolve("memory") : root;
    }

    private void start() {
        try {
            Path ready = folder.resolve("ready");
            Files.deleteIfExists(ready);
            Process started = hold();
            holder = started;
            Await.until(
                    "all nodes are ready",
                    LONG,
                    () -> Files.exists(ready) || !started.isAlive(),
                    () -> "see " + folder);
            assertThat(ready).as(said()).exists();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Begins to start it. The process ends when the cluster does. */
    Process hold() throws IOException {
        GivenCluster.skipTest("it starts a cluster");
        leaveOutIf("tests on real nodes", call("missing").success().strip());
        return script("hold", Long.toString(ProcessHandle.current().pid()))
                .redirectErrorStream(true)
                .redirectOutput(Path.of(folder + ".log").toFile())
                .start();
    }

    /** Aborts the test if the machine lacks something, or fails it in CI. */
    static void leaveOutIf(String tests, String missing) {
        if (!missing.isEmpty()) {
            String said = tests + " are left out: " + missing;
            System.out.println(said);
            if ("true".equals(System.getenv("CI"))) {
                throw new AssertionError("in CI nothing is left out. " + said);
            }
            throw new TestAbortedException(said);
        }
    }

    /** What the scripts that start it have printed. */
    String said() throws IOException {
        Path inside = folder.resolve("log");
        return Files.readString(Path.of(folder + ".log")) + (Files.exists(inside) ? Files.readString(inside) : "");
    }

    /**
     * Gives all nodes the images of these scripts in {@code src/nodes/images}.
     *
     * @return their names, with the versions that are in them; none in a given cluster, which pulls what the manifests name
     */
    public List<String> images(String... scripts) {
        if (given != null) {
            return List.of();
        }
        List<String> names = new ArrayList<>();
        for (String script : scripts) {
            Result result = call("images", script);
            assertThat(result.exitCode())
                    .as("images of %s: %s", script, result.err())
                    .isZero();
            names.addAll(result.out().lines().toList());
        }
        return List.copyOf(names);
    }

    /** Runs what a user would type, where {@code kubectl} and {@code statefulstack} work; the first command that fails ends it. */
    public Result run(String commands) {
        return run(commands, LONG);
    }

    Result run(String commands, Duration limit) {
        return call(command("bash", "-e", "-o", "pipefail", "-c", NamespaceAdmin.COMMAND + commands), limit);
    }

    /** Runs a program outside the cluster, where it can download, and returns its output. */
    static String outside(String... words) {
        Result result = call(new ProcessBuilder(words), Duration.ofHours(1));
        assertThat(result.exitCode()).as(result.err()).isZero();
        return result.out();
    }

    /** A new folder among the cluster's logs. */
    Path newFolder(String prefix) throws IOException {
        return Files.createTempDirectory(folder, prefix + "-");
    }

    /** A program whose {@code kubectl} reaches the cluster. */
    ProcessBuilder command(String... words) {
        ProcessBuilder builder =
                given == null ? script("run") : withoutJavaOptions(given.command(folder, new ArrayList<>()));
        builder.command().addAll(List.of(words));
        builder.environment().put(NamespaceAdmin.VARIABLE, namespaceAdmin);
        return builder;
    }

    private ProcessBuilder script(String... arguments) {
        List<String> command = new ArrayList<>(List.of("bash", "src/nodes/cluster.sh"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("NODES_FOLDER", folder.toString());
        builder.environment().put("NODES_FAMILY", family);
        return withoutJavaOptions(builder);
    }

    /** Java would say on its standard error that it has read them. */
    static ProcessBuilder withoutJavaOptions(ProcessBuilder builder) {
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        return builder;
    }

    private Result call(String... arguments) {
        return call(script(arguments), LONG);
    }

    static Result call(ProcessBuilder builder, Duration limit) {
        try {
            Path out = Files.createTempFile("nodes", ".out");
            Path err = Files.createTempFile("nodes", ".err");
            Process process = builder.redirectOutput(out.toFile())
                    .redirectError(err.toFile())
                    .start();
            try {
                process.getOutputStream().close();
                if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
                    return new Result(
                            -1, Files.readString(out), Files.readString(err) + "it has not ended in " + limit);
                }
                return new Result(process.exitValue(), Files.readString(out), Files.readString(err));
            } finally {
                end(process);
                Files.delete(out);
                Files.delete(err);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    static void end(Process process) {
        if (process.isAlive()) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
