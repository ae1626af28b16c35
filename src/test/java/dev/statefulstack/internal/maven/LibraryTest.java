package dev.statefulstack.internal.maven;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.apache.maven.plugin.MojoExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibraryTest {
    @Test
    void theProjectsVersionMustBeThePlugins(@TempDir Path folder) throws Exception {
        Path jar = folder.resolve("library.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("dev/statefulstack/Main.class"));
            out.putNextEntry(new JarEntry("META-INF/maven/dev.statefulstack/statefulstack/pom.properties"));
            out.write("version=0.3.0".getBytes(UTF_8));
        }
        List<File> classPath = List.of(jar.toFile());

        assertThatThrownBy(() -> Library.on(classPath, List.of(), "0.4.0").close())
                .isInstanceOf(MojoExecutionException.class)
                .hasMessageContainingAll(
                        "depends on statefulstack 0.3.0, and the plugin is 0.4.0", "fix: give both the same version");
        try (Library same = Library.on(classPath, List.of(new File("target/classes")), "0.3.0")) {
            assertThat(same.classPath()).isEqualTo(jar.toString());
        }
    }
}
