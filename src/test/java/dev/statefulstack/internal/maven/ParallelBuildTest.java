package dev.statefulstack.internal.maven;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.cli.script.UserCode;
import dev.statefulstack.kube.Await;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** With mvn -T, the goals of several modules run in one JVM at the same time. */
@Isolated
@Tag("exhaustive")
class ParallelBuildTest {
    @Test
    void printedYamlStaysOutOfTheWarningsOfAnotherModule() throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream warnings = new ByteArrayOutputStream();
        FutureTask<Void> print = new FutureTask<>(() -> {
            GoalOutput.write("kind: Secret\n", null, "3.9.9");
            return null;
        });
        Thread printer = new Thread(print);
        PrintStream before = System.out;
        System.setOut(new PrintStream(out, true, UTF_8));
        try {
            UserCode.run(new PrintStream(warnings, true, UTF_8), "the JVM exited", () -> {
                printer.start();
                Await.until(
                        "the goal has printed, or waits",
                        Await.LONG,
                        () -> print.isDone() || printer.getState() == Thread.State.BLOCKED,
                        () -> printer.getState().name());
                return "";
            });
            print.get();
        } finally {
            System.setOut(before);
        }

        assertThat(warnings.toString(UTF_8)).isEmpty();
        assertThat(out.toString(UTF_8)).isEqualTo("kind: Secret\n");
    }

    @Test
    void aResourceStaysOpenWhenTheGoalOfAnotherModuleEnds(@TempDir Path folder) throws Exception {
        Path jar = folder.resolve("library.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("startup.jsh"));
            out.write("import a.B;".getBytes(UTF_8));
        }
        List<File> classPath = List.of(jar.toFile());

        try (URLClassLoader loader = Library.loader(classPath);
                InputStream resource = loader.getResourceAsStream("startup.jsh")) {
            try (Library other = Library.on(classPath, List.of(), "1")) {
                assertThat(other.resource("startup.jsh")).asString(UTF_8).isEqualTo("import a.B;");
            }

            assertThat(resource).hasContent("import a.B;");
            assertThat(loader.getResourceAsStream("missing.jsh")).isNull();
        }
    }
}
