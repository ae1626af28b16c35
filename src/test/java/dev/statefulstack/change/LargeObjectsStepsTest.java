package dev.statefulstack.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.ServerSideApply;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LargeObjectsStepsTest {
    private static final String SERVER_SIDE = "kubectl apply -f m.yaml --server-side --force-conflicts";

    private static Snapshot file(String text, int version) {
        return Snapshot.ofText("m.yaml", """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: files, namespace: shop}
                data: {text: '%s'}
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: other, namespace: shop}
                data: {version: v%d}
                """.formatted(text, version));
    }

    /** kubectl applies the whole file, so a large object counts even if it does not change. */
    @ParameterizedTest
    @CsvSource({
        "1, 2, kubectl apply -f m.yaml",
        "1, 300000, " + SERVER_SIDE,
        "300000, 300000, " + SERVER_SIDE,
        "300000, 1, " + SERVER_SIDE + " && kubectl apply -f m.yaml"
    })
    void thePrintedCommandFitsTheFile(int before, int after, String command) {
        Change change = Changes.between(file("x".repeat(before), 1), file("x".repeat(after), 2));

        assertThat(change.steps().stream().flatMap(step -> step.commands().stream()))
                .containsExactly(command);
    }

    @Test
    void theSizeIsThatOfKubectlsJson() {
        Document manifest = file("<\"é😀", 1).documents().getFirst();
        String json = "{\"apiVersion\":\"v1\",\"data\":{\"text\":\"\\u003c\\\"é😀\"},\"kind\":\"ConfigMap\","
                + "\"metadata\":{\"name\":\"files\",\"namespace\":\"shop\"}}";

        assertThat(ServerSideApply.annotationBytes(manifest))
                .isEqualTo((ServerSideApply.LAST_APPLIED + json).getBytes(StandardCharsets.UTF_8).length);
    }
}
