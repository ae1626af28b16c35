package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.ObjectMapper;

/** Feeds a {@link ContainerLedger} with every change of a namespace's pods, and lets it sample twice a second. */
final class PodWatch {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The API server ends a watch after 30 to 60 minutes. */
    private static final String WATCH =
            "while :; do kubectl -n \"$0\" get pods --watch -o 'jsonpath={@}{\"\\n\"}'; sleep 1; done";

    private final ExecutorService threads = Executors.newFixedThreadPool(2);
    private final ContainerLedger ledger;
    private final Process kubectl;
    private final List<Future<?>> tasks;

    PodWatch(Workspace workspace) throws IOException {
        ledger = new ContainerLedger(workspace.cluster.memoryCgroups());
        kubectl = workspace
                .cluster
                .command("bash", "-c", WATCH, workspace.namespace)
                .redirectError(workspace.folder.resolve("watch.log").toFile())
                .start();
        tasks = List.of(threads.submit(this::read), threads.submit(this::sample));
    }

    private void read() {
        kubectl.inputReader(StandardCharsets.UTF_8).lines().forEach(line -> ledger.see(JSON.readTree(line)));
    }

    private void sample() {
        while (kubectl.isAlive()) {
            ledger.sample();
            LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
        }
    }

    /** Returns the usage since the last call. A watch that has died would report no restart, so that fails. */
    Usage take() {
        assertThat(tasks).as("the watch of the pods runs; see watch.log").noneMatch(Future::isDone);
        return ledger.take();
    }

    boolean hasOomKill() {
        return ledger.hasOomKill();
    }

    void end() {
        List<ProcessHandle> children = kubectl.descendants().toList();
        kubectl.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        threads.shutdown();
    }
}
