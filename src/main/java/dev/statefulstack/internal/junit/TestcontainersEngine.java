package dev.statefulstack.internal.junit;

import java.net.URI;
import java.util.Collections;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.utility.ResourceReaper;

/** The only class that uses Testcontainers. Its {@code ComposeContainer} has no timeout, and does not say which service failed. */
final class TestcontainersEngine {
    private TestcontainersEngine() {}

    /** Returns the address of the engine that Testcontainers' settings select. It starts no container. */
    static URI address() {
        Thread thread = Thread.currentThread();
        ClassLoader context = thread.getContextClassLoader();
        // It looks up its strategies there, and fails if that loader has another copy of them.
        thread.setContextClassLoader(DockerClientFactory.class.getClassLoader());
        try {
            return DockerClientFactory.instance().getTransportConfig().getDockerHost();
        } catch (IllegalStateException e) {
            throw new StartFailure(
                    "no Docker engine answers"
                            + "\n  fix: start Docker, and check it with docker version. If it has another socket, set DOCKER_HOST",
                    e);
        } finally {
            thread.setContextClassLoader(context);
        }
    }

    /** Lets Ryuk remove a Compose project's containers, volumes and network if this JVM is killed. */
    static void reap(String project) {
        // The substitute for Ryuk is a shutdown hook, which would race with ours.
        if (Boolean.parseBoolean(System.getenv("TESTCONTAINERS_RYUK_DISABLED"))) {
            return;
        }
        try {
            var _ = DockerClientFactory.instance().client();
            ResourceReaper.instance()
                    .registerLabelsFilterForCleanup(Collections.singletonMap("com.docker.compose.project", project));
        } catch (RuntimeException e) {
            throw new StartFailure(
                    "Testcontainers cannot start Ryuk, which removes the servers if this JVM is killed"
                            + "\n  fix: let the engine pull testcontainers/ryuk and run it, or set TESTCONTAINERS_RYUK_DISABLED=true",
                    e);
        }
    }
}
