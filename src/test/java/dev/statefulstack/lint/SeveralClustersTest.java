package dev.statefulstack.lint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A repository with the same objects for each cluster. */
class SeveralClustersTest {
    private static final String KAFKA =
            StatefulStack.kafka("kafka").namespace("production").replicas(3).yaml();

    /** Arguments: the port of the pods, and the release that they belong to. */
    private static final String SHARED = """
            apiVersion: v1
            kind: Service
            metadata: {name: a, namespace: production}
            spec:
              ports: [{port: 9092, targetPort: %s}]
              selector: {app.kubernetes.io/instance: %s}
            """;

    private static Lint clusters(String eu, String us) {
        return StatefulStack.lint().text("clusters/eu/kafka.yaml", eu).text("clusters/us/kafka.yaml", us);
    }

    private static List<String> found(LintResult result) {
        return result.findings().stream().map(Finding::toString).toList();
    }

    @Test
    void objectsOfTwoClustersNeverMeet() {
        LintResult result = clusters(KAFKA, KAFKA).run();
        assertThat(found(result)).isEmpty();
        assertThat(result.clusters()).containsExactly("clusters/eu", "clusters/us");
        assertThat(result.manifests()).isEqualTo(14);
        assertThat(StatefulStack.lint().text("a.yaml", KAFKA).run().clusters()).isEmpty();
    }

    @Test
    void aMistakeInOneClusterIsFoundThoughTheOtherIsRight() {
        String lost = KAFKA.replace("serviceName: kafka-headless", "serviceName: kafka-gone");
        assertThat(clusters(KAFKA, lost).run().findings())
                .extracting(Finding::id, finding -> finding.position().file())
                .contains(tuple("sts-service-missing", "clusters/us/kafka.yaml"))
                .allSatisfy(finding -> assertThat(finding.toList().get(1)).isEqualTo("clusters/us/kafka.yaml"));
    }

    @Test
    void sharedFilesAreReportedOnce() {
        assertThat(clusters(KAFKA, KAFKA)
                        .text(
                                "clusters/all.yaml",
                                SHARED.replace("9092", "99999").formatted("kafka", "kafka"))
                        .run()
                        .findings())
                .extracting(Finding::id)
                .containsExactly("port-out-of-range");
    }

    @Test
    void whatOneClusterNeedsMayBeThereForAll() {
        String other = KAFKA + "---\n"
                + StatefulStack.valkey("cache").namespace("production").yaml();
        Lint lint = clusters(KAFKA, other);
        assertThat(found(lint.text("clusters/all.yaml", SHARED.formatted("valkey", "cache"))
                        .run()))
                .isEmpty();
        assertThat(lint.text("clusters/all.yaml", SHARED.formatted("kafka", "nobody"))
                        .run()
                        .findings())
                .extracting(Finding::id)
                .containsExactly("service-selects-nothing");
    }

    /** As kustomize does when somebody builds the overlay. */
    @Test
    void theBaseOfAnOverlayIsReadWithIt(@TempDir Path folder) throws IOException {
        Files.createDirectories(folder.resolve("base"));
        Files.createDirectories(folder.resolve("overlays/eu"));
        Files.writeString(folder.resolve("base/kustomization.yaml"), "resources: [kafka.yaml]\n");
        Files.writeString(folder.resolve("base/kafka.yaml"), KAFKA);
        Files.writeString(folder.resolve("overlays/eu/kustomization.yaml"), "resources: [../../base]\n");
        assertThat(StatefulStack.lint(folder + "/overlays/eu").run().manifests())
                .isEqualTo(7);
    }
}
