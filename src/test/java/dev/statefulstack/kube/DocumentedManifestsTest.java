package dev.statefulstack.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.pages.Page;
import dev.statefulstack.script.ExampleScripts;
import dev.statefulstack.stack.AnyStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What is approved, shown or explained anywhere in the project is what the API server takes. */
class DocumentedManifestsTest {
    /** What the oldest server refuses, and why that is right. */
    private static final Map<String, String> NEED_NEWER = Map.of(
            "deployment/orders", "preStop.sleep, for Kubernetes 1.30",
            "deployment/every-option", "preStop.sleep, for Kubernetes 1.31");

    @ParameterizedTest
    @MethodSource("dev.statefulstack.Golden#names")
    @NeedsApiServer
    void aGoldenCaseIsTaken(String name) {
        assertThat(Refusals.of(ApiServer.NEWEST, Golden.read(name))).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("dev.statefulstack.Golden#names")
    @Tag("extended")
    void theOldestVersionAcceptsAGoldenCase(String name) {
        assertThat(Refusals.of(ApiServer.OLDEST, Golden.read(name)).isEmpty())
                .as("taken by the oldest version")
                .isEqualTo(!NEED_NEWER.containsKey(name));
    }

    static List<Path> files() throws IOException {
        try (Stream<Path> platform = Files.walk(Path.of("examples/platform-repo/manifests"))) {
            return platform.filter(path -> path.toString().endsWith(".yaml") && !path.endsWith("kustomization.yaml"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    @NeedsApiServer
    void aFileIsTaken(Path file) throws IOException {
        assertThat(Refusals.of(ApiServer.NEWEST, Files.readString(file))).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("files")
    @Tag("extended")
    void theOldestVersionAcceptsAFile(Path file) throws IOException {
        assertThat(Refusals.of(ApiServer.OLDEST, Files.readString(file))).isEmpty();
    }

    static List<Path> scripts() throws IOException {
        return ExampleScripts.all();
    }

    @ParameterizedTest
    @MethodSource("scripts")
    @NeedsApiServer
    void whatAnExampleWritesIsTaken(Path script) {
        assertThat(Refusals.of(ApiServer.NEWEST, ExampleScripts.run(script).out()))
                .isEmpty();
    }

    static List<Page> pages() {
        return Page.all().stream().filter(Page::hasStatements).toList();
    }

    @ParameterizedTest
    @MethodSource("pages")
    @NeedsApiServer
    void whatAPageShowsIsTaken(Page page, @TempDir Path folder) throws Exception {
        for (AnyStack stack : page.stacks(folder)) {
            assertThat(Refusals.of(ApiServer.NEWEST, stack.yaml())).isEmpty();
        }
    }
}
