package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A third-party controller of {@code src/nodes/controllers.sh}, which runs beside the nodes. Its first build takes minutes. */
final class Controller implements AutoCloseable {
    private static final String SCRIPT =
            Path.of("src/nodes/controllers.sh").toAbsolutePath().toString();

    /** Its working directory, with its logs. */
    final Path folder;

    private final Process process;

    Controller(String name) throws IOException {
        GivenCluster.skipTest("its controllers run beside the nodes");
        folder = RealNodes.get().newFolder(name);
        RealNodes.outside(SCRIPT, "build", name);
        Path log = folder.resolve("start.log");
        process = RealNodes.get()
                .command("env", "--chdir=" + folder, SCRIPT, "serve", name)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Path ready = folder.resolve(name + ".ready");
        Await.until(name + " runs", Await.LONG, () -> Files.exists(ready) || !process.isAlive(), () -> "see " + log);
        assertThat(ready).as(Files.readString(log)).exists();
    }

    @Override
    public void close() {
        RealNodes.end(process);
    }
}
