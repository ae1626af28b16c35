package dev.statefulstack.internal.lint.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.ApiServer;
import dev.statefulstack.kube.NeedsApiServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Holds removed.txt to k8s.io/api. To write it anew: {@code mvn test -Dtest=RemovedApisTest -Dremoved=accept}. */
@NeedsApiServer
class RemovedApisTest {
    private static final Path TABLE = Path.of("src/main/texts/rules/removed.txt");

    private static final String HEAD =
            "# Types that Kubernetes removed, by k8s.io/api: API, kind, minor version, and the API that takes its place. Made by RemovedApisTest.\n";

    @Test
    void theTableIsThatOfKubernetes() throws IOException {
        String table = HEAD + ApiServer.NEWEST.removed();
        if ("accept".equals(System.getProperty("removed"))) {
            Files.writeString(TABLE, table);
        }
        assertThat(Files.readString(TABLE)).isEqualTo(table);
    }
}
